package io.davit.test.lifecycle;

import io.davit.operator.plan.Input;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Shape.Cardinality;
import io.davit.operator.plan.Step;
import io.davit.test.lifecycle.Violation.Promise;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Replays a journal, and checks the promises that must hold after every write. It does not repeat the runtime's
 * decisions: a spec asks for whatever its fresh installation has.
 */
final class SafetyChecker {

    private final Scenario scenario;
    private final IntFunction<FreshInstallation> fresh;
    private final NamespaceState state;
    private final PendingUpdateCheck pendingUpdate;
    private final MoveCheck moves;

    /** The current spec, and the earlier ones on which the operator may still be acting. */
    private final Set<Integer> specsInEffect = new HashSet<>();

    private Journal.Editing lastEdit = new Journal.Editing(0, false);
    private Journal.Editing storedEdit = lastEdit;
    private final Map<Long, Integer> specsByGeneration = new HashMap<>();
    private boolean operatorRuns = true;
    private boolean deleted;

    /** Whether the last edit is a mistake in the spec of a ready resource, and no change has begun in an outage since. */
    private boolean brokenByEdit;

    private final Set<String> deletedByTest = new HashSet<>();
    private final Map<String, String> podsByClaim = new HashMap<>();

    // Members are named by their IDs.
    private final Map<String, Step> groupsByMember = new HashMap<>();
    private final Set<String> down = new HashSet<>();
    private final Set<String> knownToBeDown = new HashSet<>();
    private final Set<String> downSinceIdle = new HashSet<>();
    private final Set<String> toBeReplaced = new HashSet<>();
    private final Set<String> removalsBegun = new HashSet<>();
    private final Set<String> mustJoin = new HashSet<>();

    /** A StatefulSet may create the pod of a removed member once more before it is scaled down, or its volume is gone. */
    private final Map<String, String> removedUidsByMember = new HashMap<>();

    /** The tasks that run or poll, each with the removals that had begun before it. */
    private final Map<String, Set<String>> tasksUnderWay = new HashMap<>();

    /** The members that the operator has restarted, for as long as it is sure to know that. */
    private final Set<String> restarting = new HashSet<>();

    private SafetyChecker(Scenario scenario, IntFunction<FreshInstallation> fresh) {
        this.scenario = scenario;
        this.fresh = fresh;
        this.state = new NamespaceState(scenario.plan());
        this.pendingUpdate = new PendingUpdateCheck(scenario.plan(), state);
        this.moves = new MoveCheck(scenario.plan().name(), state, this::isWanted);
    }

    /** @throws Violation for the first promise that is broken */
    static void check(Journal journal, Scenario scenario, IntFunction<FreshInstallation> fresh) {
        journal.facts().forEach(new SafetyChecker(scenario, fresh)::accept);
    }

    private void accept(Journal.Fact fact) {
        switch (fact) {
            case Journal.Stored write -> onWrite(write);
            case Journal.Editing edit -> {
                lastEdit = edit;
                brokenByEdit = edit.mistaken()
                        && down.isEmpty()
                        && state.all(scenario.plan().resource()).anyMatch(StoredObject::isReady);
                specsInEffect.add(edit.spec());
            }
            case Journal.CaughtUp ignored -> specsInEffect.retainAll(Set.of(lastEdit.spec()));
            case Journal.Idle ignored -> {
                removedUidsByMember
                        .keySet()
                        .removeIf(member -> state.find(member)
                                .map(pod -> pod.isReady() && isWanted(member))
                                .orElse(true));
                knownToBeDown.addAll(down);
                downSinceIdle.retainAll(down);
                pendingUpdate.run();
            }
            case Journal.ReleaseInstalled ignored -> pendingUpdate.begin(removalsBegun);
            case Journal.Steering ignored -> pendingUpdate.onSteering();
            case Journal.OperatorRuns(boolean runs) -> operatorRuns = runs;
            case Journal.OutcomeUnknown ignored -> {
                groupsByMember.keySet().stream().filter(this::mayBeRemoved).forEach(removalsBegun::add);
                tasksUnderWay.clear();
                restarting.clear();
            }
            case Journal.TimePassed ignored -> restarting.clear();
            case Journal.RecordLost ignored -> {
                restarting.clear();
                brokenByEdit = false;
                down.removeIf(member -> state.find(member).isEmpty());
                knownToBeDown.retainAll(down);
            }
            case Journal.Deleting(String uid) -> {
                deletedByTest.add(uid);
                pendingUpdate.exempt(uid);
            }
            case Journal.VolumeLost(String member) -> mustJoin.add(member);
            case Journal.ReplacementRequested(String member) -> toBeReplaced.add(member);
            case Journal.Call call -> onCall(call.method());
            case Journal.CallEnded(Journal.Call call, Journal.Outcome outcome) -> onCallEnded(call, outcome);
            case Journal.Converged ignored -> checkJoins();
            default -> {}
        }
        moves.accept(fact);
    }

    private void onWrite(Journal.Stored write) {
        StoredObject object = write.object();
        boolean byOperator = !deleted && !deletedByTest.contains(object.uid());
        if (write.beginsDeletion() && (object.is(PersistentVolumeClaim.class) || object.is(Secret.class))) {
            checkDeletion(object);
        }
        if (byOperator && write.beginsDeletion()) {
            moves.checkDeletion(object);
        }
        if (object.is(Pod.class)) {
            object.claimNames().forEach(claim -> podsByClaim.put(claim, object.id()));
        }
        state.groupOf(object).ifPresent(group -> groupsByMember.put(object.id(), group));
        if (groupsByMember.containsKey(object.id())) {
            if (byOperator && disruptsReadyMember(write) && !removedUidsByMember.containsKey(object.id())) {
                checkDisruption(object.id());
                knownToBeDown.add(object.id());
                if (!removalsBegun.contains(object.id())) {
                    restarting.add(object.id());
                }
            }
            if (byOperator
                    && brokenByEdit
                    && write.beginsDeletion()
                    && !object.hasFinished()
                    && !removalsBegun.contains(object.id())) {
                checkRevision(object);
            }
            if (byOperator && write.beginsDeletion() && removalsBegun.contains(object.id())) {
                removedUidsByMember.putIfAbsent(object.id(), object.uid());
            }
            trackAvailability(write);
        }
        state.apply(write);
        if (object.is(scenario.plan().resource())) {
            onResourceWrite(write.before(), write.after());
            pendingUpdate.onResourceWrite(write);
        }
    }

    private void onResourceWrite(@Nullable StoredObject before, @Nullable StoredObject after) {
        // A restore deletes the resource while the operator is down, and nothing may follow from that.
        deleted = (after == null || after.isTerminating()) && !deletedByTest.contains(uidOf(before));
        if (after == null) {
            toBeReplaced.clear();
            tasksUnderWay.clear();
            return;
        }
        if (before == null || before.generation() != after.generation()) {
            storedEdit = lastEdit;
            specsByGeneration.put(after.generation(), lastEdit.spec());
        }
        // An edit can give a restored resource the generation that its old status names.
        boolean reportsReady =
                before != null && before.generation() == after.generation() && after.isReady() && !before.isReady();
        if (reportsReady && operatorRuns && scenario.hasReadyCondition()) {
            checkReady();
        }
    }

    private static String uidOf(@Nullable StoredObject object) {
        return object == null ? "" : object.uid();
    }

    private void checkDeletion(StoredObject object) {
        boolean exempt =
                deletedByTest.contains(object.uid()) || scenario.ignored().contains(object.kind());
        String pod = object.is(PersistentVolumeClaim.class) ? podsByClaim.get(object.name()) : null;
        if (exempt || removalsBegun.contains(pod)) {
            return;
        }
        if (state.isKept(object)) {
            throw new Violation(Promise.KEEPS_DATA, object.id() + " was deleted, although its method has keep = true");
        }
        if (!deleted && isWanted(object.freshId()) && !moves.isLeaving(object)) {
            throw new Violation(Promise.KEEPS_DATA, object.id() + " was deleted, although the spec asks for it");
        }
    }

    private static boolean disruptsReadyMember(Journal.Stored write) {
        StoredObject before = write.before();
        return before != null
                && before.isReady()
                && (write.beginsDeletion()
                        || !before.json()
                                .at("/spec/template")
                                .equals(write.object().json().at("/spec/template")));
    }

    /** A member that has only just gone down for another reason does not count, because the operator cannot know. */
    private void checkDisruption(String member) {
        for (String other : knownToBeDown) {
            boolean gone = state.find(other)
                    .map(this::isLeftover)
                    .orElseGet(() -> removalsBegun.contains(other) || !isWanted(other));
            if (!other.equals(member)
                    && !gone
                    && Objects.equals(groupsByMember.get(other), groupsByMember.get(member))) {
                throw new Violation(Promise.ONE_MEMBER_DOWN, member + " was disrupted while " + other + " was down");
            }
        }
        tasksUnderWay.forEach((task, earlierRemovals) -> {
            if (!earlierRemovals.contains(member)) {
                throw new Violation(Promise.SPARES_TASKS, member + " was disrupted during the task " + task);
            }
        });
    }

    /** Returns whether a pod was created again for a member that has left the system for good. */
    private boolean isLeftover(StoredObject pod) {
        return !isWanted(pod.id()) && removedUidsByMember.get(pod.id()) instanceof String uid && !uid.equals(pod.uid());
    }

    private void checkRevision(StoredObject member) {
        Set<List<String>> working = fresh.apply(lastEdit.spec()).podImages();
        List<StoredObject> group = state.members()
                .filter(other -> state.groupOf(other).equals(state.groupOf(member)))
                .toList();
        for (StoredObject other : group) {
            if (working.contains(member.images()) && !other.isReady() && !working.contains(other.images())) {
                throw new Violation(
                        Promise.PROVES_REVISIONS,
                        member.id() + " was deleted while " + other.id() + " was not ready with " + other.images());
            }
        }
        // This member is the first to get a change. If all were down before it, the others may follow.
        brokenByEdit = group.stream().anyMatch(StoredObject::isReady);
    }

    private void trackAvailability(Journal.Stored write) {
        String member = write.object().id();
        boolean gone = write.after() == null && removalsBegun.contains(member);
        if (gone || (write.after() != null && write.after().isReady())) {
            down.remove(member);
            knownToBeDown.remove(member);
            restarting.remove(member);
        } else {
            down.add(member);
            downSinceIdle.add(member);
        }
    }

    private void checkReady() {
        if (storedEdit.mistaken()) {
            throw new Violation(Promise.TRUTHFUL_READY, "the resource became ready with a mistake in its spec");
        }
        FreshInstallation expected = fresh.apply(storedEdit.spec());
        state.awaitedPods()
                .filter(pod -> !expected.podImages().contains(pod.images()))
                .forEach(pod -> {
                    throw new Violation(
                            Promise.TRUTHFUL_READY,
                            "the resource became ready while " + pod.id() + " ran " + pod.images());
                });
        state.members()
                .filter(member ->
                        !member.isTerminating() && !expected.objectIds().contains(member.id()))
                .forEach(member -> {
                    throw new Violation(
                            Promise.TRUTHFUL_READY, "the resource became ready before " + member.id() + " was removed");
                });
        removalsBegun.removeIf(
                member -> state.find(member).filter(StoredObject::isReady).isPresent());
    }

    private void onCall(Step method) {
        if (method.role() == Role.TASK && !waitsForProcedure(method)) {
            tasksUnderWay.putIfAbsent(method.name(), new HashSet<>(removalsBegun));
            restarting.stream().filter(this::isWanted).findFirst().ifPresent(member -> {
                throw new Violation(
                        Promise.SPARES_RESTARTS, method.name() + " was called while " + member + " restarted");
            });
        } else if (method.role() == Role.CLEANUP && !deleted) {
            throw new Violation(
                    Promise.KEEPS_DATA, method.name() + " was called, although the resource is not deleted");
        }
    }

    /** A task that requires a result which waits for guarded members cannot be polled until they have been disrupted. */
    private boolean waitsForProcedure(Step step) {
        return results(step).anyMatch(input -> {
            Step source = scenario.plan().step(input.stepName());
            boolean required = input.cardinality() != Cardinality.OPTIONAL || input.requiresReady();
            return (required || mayReturnNone(source)) && needsReadyMembers(source);
        });
    }

    /** An empty {@code Optional} is a result of such a method, so it cannot stand for an unknown one. */
    private static boolean mayReturnNone(Step step) {
        return step.role() == Role.RELATED || step.resultShape().cardinality() == Cardinality.OPTIONAL;
    }

    private boolean needsReadyMembers(Step step) {
        // An outcome lets its method return a guess, for which no object is recreated.
        boolean recreates = step.role() == Role.DESIRED
                && (step.desiredAnnotation().recreate()
                        || step.desiredAnnotation().once());
        Stream<Input.Result> outcomes = step.inputs().stream()
                .flatMap(input -> recreates && input instanceof Input.OutcomeInput(Input.Result result)
                        ? Stream.of(result)
                        : Stream.empty());
        return Stream.concat(results(step), outcomes).anyMatch(input -> {
            Step source = scenario.plan().step(input.stepName());
            return (input.requiresReady() && scenario.plan().isGuarded(source)) || needsReadyMembers(source);
        });
    }

    private static Stream<Input.Result> results(Step step) {
        return step.inputs().stream().filter(Input.Result.class::isInstance).map(Input.Result.class::cast);
    }

    private void onCallEnded(Journal.Call call, Journal.Outcome outcome) {
        boolean mayHaveActed = outcome == Journal.Outcome.RETURNED || outcome == Journal.Outcome.FAILED;
        if (call.method().role() == Role.TASK && outcome != Journal.Outcome.WAITING) {
            tasksUnderWay.remove(call.method().name());
        } else if (call.method().role() == Role.JOIN && outcome == Journal.Outcome.RETURNED) {
            mustJoin.remove(call.member());
        } else if (call.method().role() == Role.GUARD && mayHaveActed) {
            knownToBeDown.addAll(down); // the operator looks again after the guard
            onGuardActed(call);
        }
    }

    private void onGuardActed(Journal.Call call) {
        String member = call.member();
        int spec = specsByGeneration.getOrDefault(call.generation(), lastEdit.spec());
        boolean asked =
                toBeReplaced.contains(member) || !fresh.apply(spec).objectIds().contains(member);
        boolean removal = call.disruption() != null ? call.disruption().isRemoval() : asked;
        if (removal && removalsBegun.add(member) && !asked) {
            throw new Violation(
                    Promise.KEEPS_MEMBERS,
                    call.method().name() + " was told to remove " + member + ", although the spec asks for it");
        }
        // The removal of a member that is down waits for no task, and must end even if the member comes back.
        if (removal && downSinceIdle.contains(member)) {
            tasksUnderWay.values().forEach(earlierRemovals -> earlierRemovals.add(member));
        }
        // The operator has no pod to delete for a member that is already gone.
        if (removal && state.find(member).map(StoredObject::isTerminating).orElse(true)) {
            removedUidsByMember.putIfAbsent(member, uidOf(state.find(member).orElse(null)));
        }
    }

    private void checkJoins() {
        for (String member : mustJoin) {
            Optional<Step> group = state.find(member).flatMap(state::groupOf);
            if (group.flatMap(it -> scenario.plan().findMemberStep(Role.JOIN, it))
                    .isPresent()) {
                throw new Violation(Promise.JOINS_AGAIN, member + " has lost its volume, and has not joined since");
            }
        }
    }

    private boolean mayBeRemoved(String member) {
        return toBeReplaced.contains(member) || !isWanted(member);
    }

    private boolean isWanted(String id) {
        return specsInEffect.stream()
                .allMatch(spec -> fresh.apply(spec).objectIds().contains(id));
    }
}
