package io.davit.test.lifecycle;

import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.test.lifecycle.Violation.Promise;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Replays a journal, and checks those guarantees of the runtime that hold whatever the spec asks for. */
final class GuaranteeChecker {

    /** The methods that stay failed until they are called again. */
    private static final Set<Role> ALWAYS_NEEDED = Set.of(Role.DESIRED, Role.RELATED, Role.DERIVED);

    private final Scenario scenario;
    private final NamespaceState state;
    private final Set<String> deletedByTest = new HashSet<>();
    private final Set<String> permittedRemovals = new HashSet<>();
    private final Set<String> permittedRestarts = new HashSet<>();

    /** The methods whose last call has failed, with the generation that it received. */
    private final Map<String, Long> failedMethods = new TreeMap<>();

    private final List<StoredObject> recentDeletions = new ArrayList<>();
    private final List<Journal.Reported> events = new ArrayList<>();
    private final Set<String> disclosures = new HashSet<>();
    private final Set<String> cleanedUp = new HashSet<>();

    /** A confirmed move deletes all objects at once, whichever release has created them. */
    private final Set<SimulatedTarget> leftTargets = EnumSet.noneOf(SimulatedTarget.class);

    private boolean leaseHeld = true;
    private boolean converged;

    /** Whether the operator has been idle since the resource left its selector. */
    private boolean seenUnselected;

    /** Whether a fault may have cut off a reconciliation, or dropped its Events, since the operator was last idle. */
    private boolean interrupted;

    /** Whether the reconciliation is in a method that it waits for, so that any write is another client's. */
    private boolean inMethod;

    /** Whether such a write has changed the resource. The reconciliation is then discarded, and repeated after a delay. */
    private boolean conflicted;

    private GuaranteeChecker(Scenario scenario) {
        this.scenario = scenario;
        this.state = new NamespaceState(scenario.plan());
    }

    /** @throws Violation for the first promise that is broken */
    static void check(Journal journal, Scenario scenario) {
        journal.facts().forEach(new GuaranteeChecker(scenario)::accept);
    }

    private void accept(Journal.Fact fact) {
        SecondInstallation.check(fact, scenario, state);
        switch (fact) {
            case Journal.MoveConfirmed(SimulatedTarget from) -> leftTargets.add(from);
            case Journal.Stored write -> onWrite(write);
            case Journal.StoredNearby(Journal.Stored write) -> Neighbors.check(write);
            case Journal.Deleting(String uid) -> deletedByTest.add(uid);

            case Journal.Reported event -> {
                events.add(event);
                checkMasked(event.message());
            }
            case Journal.Disclosed(String text) -> disclosures.add(text);
            case Journal.LeaseHeld(boolean held) -> leaseHeld = held;
            case Journal.Sent(String request) ->
                require(leaseHeld, Promise.NEEDS_LEASE, "the operator sent " + request);
            case Journal.Call call -> onCall(call.method());
            case Journal.CallEnded(Journal.Call call, Journal.Outcome outcome) -> onCallEnded(call, outcome);
            case Journal.OutcomeUnknown ignored -> interrupted = true;
            case Journal.Performed(Action.Inject ignored) -> failedMethods.clear();
            case Journal.Performed(Action.FailTarget ignored) -> interrupted = true;
            case Journal.Idle ignored -> onIdle();
            case Journal.Converged ignored -> converged = true;
            default -> {}
        }
    }

    private void onCall(Step method) {
        inMethod |= ALWAYS_NEEDED.contains(method.role());
        require(leaseHeld || !method.role().hasSideEffects(), Promise.NEEDS_LEASE, method.name() + " was called");
        require(!converged || method.role() != Role.TASK, Promise.RESTARTS_SAFELY, method.name() + " was called again");
    }

    private void onCallEnded(Journal.Call call, Journal.Outcome outcome) {
        Step method = call.method();
        inMethod &= !ALWAYS_NEEDED.contains(method.role());
        if (converged && method.role() == Role.CLEANUP && outcome == Journal.Outcome.RETURNED) {
            cleanedUp.add(method.name());
        }
        if (method.role() == Role.GUARD && outcome == Journal.Outcome.RETURNED) {
            boolean restart = call.disruption() != null && !call.disruption().isRemoval();
            (restart ? permittedRestarts : permittedRemovals).add(call.member());
        }
        if (outcome == Journal.Outcome.FAILED && ALWAYS_NEEDED.contains(method.role())) {
            failedMethods.put(method.name(), call.generation());
        } else {
            failedMethods.remove(method.name());
        }
    }

    private void onWrite(Journal.Stored write) {
        StoredObject object = write.object();
        if (write.beginsDeletion() && !deletedByTest.contains(object.uid())) {
            require(
                    scenario.given().stream()
                                    .noneMatch(given ->
                                            new StoredObject(given).id().equals(object.id()))
                            || state.methodOf(object).isPresent(),
                    Promise.NEEDS_OWNERSHIP,
                    object.id() + " was deleted");
            if (resource().isPresent()) {
                onDeletion(Objects.requireNonNull(write.before()));
            }
        }
        if (object.is(scenario.plan().resource())) {
            conflicted |= inMethod;
            seenUnselected &= object.isUnselected();
            object.conditions()
                    .forEach(condition -> checkMasked(condition.path("message").asText()));
            if (write.after() == null && converged && scenario.harsh()) {
                scenario.plan()
                        .steps(Role.CLEANUP)
                        .forEach(cleanup -> require(
                                cleanedUp.contains(cleanup.name()),
                                Promise.FINALIZES,
                                cleanup.name() + " has not run"));
            }
        }
        state.apply(write);
    }

    private void checkMasked(String message) {
        require(disclosures.stream().noneMatch(message::contains), Promise.MASKS_SECRETS, message);
    }

    private void onDeletion(StoredObject object) {
        boolean isDependent = state.methodOf(object).isPresent();
        boolean moved = !state.isInPlace(object)
                && object.target().filter(leftTargets::contains).isPresent();
        boolean owned = object.isInTarget() || object.isOwnedBy(resource().orElseThrow());
        require(
                !seenUnselected || !isDependent || object.is(Job.class),
                Promise.KEEPS_UNSELECTED,
                object.id() + " was deleted");
        require(
                isDependent
                        || !(object.is(Secret.class) || object.is(PersistentVolumeClaim.class))
                        || !state.isOfAnotherRelease(object)
                        || moved
                        || !owned,
                Promise.KEEPS_DATA,
                object.id() + " of another release was deleted");
        require(
                !object.isUnfinishedJob()
                        || !state.hasStartedPod(object)
                        || !owned
                        || state.methodOf(object)
                                .filter(step -> step.desiredAnnotation().once())
                                .isEmpty(),
                Promise.SPARES_JOBS,
                object.id() + " was deleted");
        if (state.groupOf(object).isPresent()) {
            // A StatefulSet may create a pod again in the middle of its removal, and the consent covers that pod too.
            boolean permitted = permittedRestarts.remove(object.id()) || permittedRemovals.contains(object.id());
            require(permitted || !object.isReady(), Promise.ASKS_GUARD, object.id() + " was deleted");
        } else if (state.methodOf(object).isPresent() && !object.is(Job.class)) { // a Job may expire by itself
            require(!converged, Promise.RESTARTS_SAFELY, object.id() + " was deleted");
            recentDeletions.add(object);
            if (object.is(PersistentVolumeClaim.class) && !moved) {
                checkUnused(object);
            }
        }
    }

    /** The volumes of a member go with it, once its guard has agreed. */
    private void checkUnused(StoredObject claim) {
        state.all(Pod.class)
                .filter(pod -> pod.claimNames().contains(claim.name())
                        && pod.namespace().equals(claim.namespace())
                        && !pod.isTerminating()
                        && !pod.hasFinished())
                .forEach(pod -> require(
                        permittedRemovals.contains(pod.id()),
                        Promise.KEEPS_USED_CLAIMS,
                        claim.id() + " was deleted while " + pod.id() + " used it"));
    }

    private void onIdle() {
        if (!interrupted && leaseHeld && resource().orElse(null) instanceof StoredObject resource) {
            for (StoredObject deleted : recentDeletions) {
                require(
                        events.stream()
                                .anyMatch(event -> event.message().contains(deleted.name())
                                        && event.message().contains("because")),
                        Promise.REPORTS_DELETIONS,
                        "there is none for " + deleted.id());
            }
            // The status write after an edit conflicts, and the new spec may not lead to the same call.
            failedMethods.values().removeIf(generation -> conflicted || generation != resource.generation());
            if (scenario.hasReadyCondition() && !failedMethods.isEmpty()) {
                require(
                        !resource.isReady(),
                        Promise.REPORTS_FAILURES,
                        "the resource is ready, although " + failedMethods.keySet() + " failed");
                require(
                        events.stream().anyMatch(event -> event.type().equals("Warning")),
                        Promise.REPORTS_FAILURES,
                        "there is no Event, although " + failedMethods.keySet() + " failed");
            }
        }
        seenUnselected = resource().filter(StoredObject::isUnselected).isPresent();
        recentDeletions.clear();
        failedMethods.clear();
        interrupted = false;
        conflicted = false;
    }

    private Optional<StoredObject> resource() {
        return state.all(scenario.plan().resource())
                .filter(it -> !it.isTerminating())
                .findFirst();
    }

    private static void require(boolean holds, Promise promise, String detail) {
        if (!holds) {
            throw new Violation(promise, detail);
        }
    }
}
