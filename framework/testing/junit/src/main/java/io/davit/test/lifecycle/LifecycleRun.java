package io.davit.test.lifecycle;

import io.davit.operator.plan.Role;
import io.davit.operator.runtime.api.Unreadable;
import io.davit.test.ending.ExpectedEnding;
import io.davit.test.lifecycle.Violation.Promise;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Supplier;

/** One run of a lifecycle: its events happen, the faults stop, the resource must converge, and then it is deleted. */
final class LifecycleRun implements AutoCloseable {

    /** The longest time by which a conflict or the rate limit postpones a reconciliation. */
    private static final Duration POSTPONEMENT = Duration.ofSeconds(1);

    /** The steps in which a probe of a target becomes due and times out, and so does the next connection. */
    private static final List<Duration> DETECTION = Collections.nCopies(4, Duration.ofSeconds(5));

    private final Scenario scenario;
    private final FreshInstallations fresh;
    private final Lifecycle lifecycle;
    private final Journal journal;
    private final List<String> trace;
    private final Interruptions interruptions;
    private final Installation installation;
    private final Owner owner;
    private final Surroundings surroundings;
    private final Set<String> expectedDependents = new ConcurrentSkipListSet<>();

    /** Present if the resource was at rest until the current mistake, and has not been touched since. */
    private volatile Optional<RejectedEditCheck> rejectedEditCheck = Optional.empty();

    /** @param trace receives a line for each event that happens */
    LifecycleRun(
            Testbed testbed,
            Scenario scenario,
            FreshInstallations fresh,
            Lifecycle lifecycle,
            Journal journal,
            List<String> trace) {
        this.scenario = scenario;
        this.fresh = fresh;
        this.lifecycle = lifecycle;
        this.journal = journal;
        this.trace = trace;
        this.interruptions = new Interruptions(scenario, journal, trace, this::perform, this::installation);
        this.installation = new Installation(testbed, scenario, lifecycle.seed(), journal, interruptions);
        this.owner = new Owner(scenario, installation, journal, lifecycle.firstSpec());
        this.surroundings = new Surroundings(scenario, installation, journal, owner, interruptions);
    }

    private Installation installation() {
        return installation;
    }

    /** Lets the events happen. */
    void play() {
        List<Event> events = lifecycle.events();
        interruptions.schedule(interruptionsFrom(0));
        trace.add(owner.create());
        settle();
        for (int index = 0; index < events.size(); index++) {
            Action action = events.get(index).action();
            if (events.get(index).interrupts()) {
                continue;
            }
            if (!(action instanceof Action.Wait)) {
                interruptions.cancelPending();
            }
            if (!RejectedEditCheck.tolerates(action) && !surroundings.hasTrouble()) {
                checkRejectedEdit();
            }
            // If the operator stops before it has reacted to these, records are lost, which takes an administrator.
            if (!(action instanceof Action.Replace
                    || action instanceof Action.Recreate
                    || action instanceof Action.ApplySavedCopy)) {
                interruptions.schedule(interruptionsFrom(index + 1));
            }
            int line = trace.size();
            perform(action).ifPresent(description -> trace.add(line, description));
            settle();
            if (action instanceof Action.Wait
                    && surroundings.isUnavailable(owner.target())
                    && surroundings.operatorActs()) {
                installation.require(Promise.NAMES_TARGET, this::findUnreportedOutage, DETECTION);
            }
            if (action instanceof Action.Replace) {
                installation.advanceClock(POSTPONEMENT);
            }
            if (action instanceof Action.Rest
                    && installation.isAtRest()
                    && !hasSeen(Journal.ReleaseInstalled.class)
                    && !mayWaitForTurn()) {
                requireConvergence();
            }
        }
        interruptions.cancelPending();
    }

    private List<Event> interruptionsFrom(int index) {
        return lifecycle.events().stream()
                .skip(index)
                .takeWhile(Event::interrupts)
                .toList();
    }

    private Optional<String> perform(Action action) {
        Optional<RejectedEditCheck> check =
                action instanceof Action.Mistake && installation.isAtRest() && !surroundings.hasBadRelease()
                        ? Optional.of(new RejectedEditCheck(scenario.plan(), installation, journal))
                        : rejectedEditCheck.filter(any -> RejectedEditCheck.tolerates(action));
        if (!(action instanceof Action.DeleteDependent)) {
            expectedDependents.clear();
        } else if (installation.isAtRest() && !surroundings.hasTrouble() && !mayWaitForTurn()) {
            surroundings.disposableDependents().map(StoredObject::id).forEach(expectedDependents::add);
        }
        Optional<String> description = surroundings.perform(action);
        if (description.isPresent()) {
            journal.add(new Journal.Performed(action));
            rejectedEditCheck = check;
        }
        return description;
    }

    private void checkRejectedEdit() {
        Optional<RejectedEditCheck> check = rejectedEditCheck.filter(any -> !surroundings.isDeleted());
        rejectedEditCheck = Optional.empty();
        check.ifPresent(RejectedEditCheck::run);
    }

    private void settle() {
        installation.awaitIdle();
        if (!surroundings.operatorActs()) {
            if (installation.sandbox().isOperatorRunning() && scenario.hasReadyCondition()) {
                installation.require(Promise.TRUTHFUL_READY, this::findUnreportedNeglect, List.of(POSTPONEMENT));
            }
            return;
        }
        installation.require(
                Promise.TRUTHFUL_READY,
                this::findFalseReadiness,
                surroundings.hasTargetOutage() ? DETECTION : List.of(POSTPONEMENT));
        installation.require(Promise.TRUTHFUL_READY, this::findUnreportedCopy, DETECTION);
        installation.require(Promise.HALTS, this::findSilentWait, List.of(POSTPONEMENT));
        if (installation.isAtRest()) {
            surroundings.addInvariants();
        }
    }

    private Optional<String> findUnreportedNeglect() {
        return installation
                .resource()
                .filter(resource -> resource.isUnselected() && resource.isReady())
                .map(resource -> "the resource stays ready outside the selector");
    }

    /** Other trouble, or a spec that is rejected, may keep the operator from asking for the target. */
    private Optional<String> findUnreportedOutage() {
        boolean named =
                installation.problems().stream().anyMatch(it -> it.reason().equals("TargetUnavailable"));
        boolean excused = !installation.isReady() && (owner.isMistaken() || surroundings.hasTroubleAtHome());
        return (named && !installation.isReady()) || excused || !surroundings.operatorActs() || surroundings.isDeleted()
                ? Optional.empty()
                : Optional.of(installation.describeUnrest());
    }

    private Optional<String> findUnreportedCopy() {
        return installation
                .state()
                .findLeftBehind()
                .filter(any -> installation.isReady()
                        && surroundings.operatorActs()
                        && !surroundings.isUnavailable(owner.target().other()))
                .map(object -> "the resource stays ready although it still has " + object.id());
    }

    private Optional<String> findSilentWait() {
        return installation
                .resource()
                .filter(resource -> scenario.isPaced()
                        && resource.isReady()
                        && !surroundings.hasTrouble()
                        && surroundings.hasOutdatedWorkload())
                .filter(resource -> resource.conditions()
                        .noneMatch(each -> each.path("message").asText().contains(Surroundings.ROLLOUT + "=now")))
                .map(resource -> "no condition has the command that starts the update");
    }

    private Optional<String> findFalseReadiness() {
        if (!installation.isReady()) {
            return Optional.empty();
        }
        return owner.isMistaken()
                ? Optional.of("the resource stays ready with a mistake in its spec")
                : installation
                        .state()
                        .awaitedPods()
                        .filter(pod -> !pod.isReady())
                        .findFirst()
                        .map(pod -> "the resource stays ready while " + pod.id() + " is not")
                        .or(() -> findDeletedDependent().map(id -> "the resource stays ready without " + id));
    }

    /** Finds a dependent that someone has deleted while the resource was ready with its current spec and release. */
    private Optional<String> findDeletedDependent() {
        return expectedDependents.stream()
                .filter(id -> installation.state().find(id).isEmpty())
                .findFirst();
    }

    /** Ends all faults, and does what the operator asks its users to do. */
    void heal() {
        Administrator administrator =
                new Administrator(scenario.plan(), installation, installation.state(), surroundings);
        if (isWaitingForTurn() && !owner.isMistaken()) {
            surroundings.recoverExceptForRollout().ifPresent(trace::add);

            installation.require(Promise.WORKS_WHILE_WAITING, this::findNeglect);
            installation.require(Promise.ENDS_WAITS, this::findEndlessWait);
        }
        surroundings.perform(new Action.Recover()).ifPresent(trace::add);
        checkRejectedEdit();
        surroundings.installRelease(0).ifPresent(trace::add);
        if (!surroundings.isDeleted()) {
            owner.correctMistake().ifPresent(trace::add);
            surroundings.finishMoves(trace::add);
            administrator.intervene(trace::add);
            surroundings.finishMoves(trace::add);
        } else {
            installation.awaitIdle();
            // A cleanup receives the resource, so it needs a spec that can be read.
            if (installation.problems().stream().anyMatch(it -> it.reason().equals(Unreadable.REASON))) {
                owner.correctMistake().ifPresent(trace::add);
            }
        }
        if (hasSeen(Journal.ReleaseInstalled.class)) {
            installation.neighbors().removeTenant();
        }
    }

    private boolean hasSeen(Class<? extends Journal.Fact> type) {
        return journal.facts().stream().anyMatch(type::isInstance);
    }

    private boolean isWaitingForTurn() {
        return !surroundings.isDeleted()
                && installation.resource().filter(StoredObject::waitsForTurn).isPresent();
    }

    private boolean mayWaitForTurn() {
        return scenario.hasReadyCondition() ? isWaitingForTurn() : scenario.isPaced();
    }

    /** A halt raises an alert, and so does a resource that is not ready for a reason of its own. */
    private Optional<String> findEndlessWait() {
        return installation
                .resource()
                .flatMap(StoredObject::findPendingUpdate)
                .filter(condition -> condition.path("reason").asText().equals("WaitingForTurn"))
                .filter(any -> installation.problems().stream()
                        .allMatch(it -> it.reason().equals("UpdatePending")))
                .map(condition -> condition.path("message").asText());
    }

    /** A resource that has had a bad release may need the pending update to recover. */
    private Optional<String> findNeglect() {
        boolean explained = installation.problems().stream()
                        .anyMatch(problem -> List.of("UpdatePending", "UnknownMember", "VolumeTerminating")
                                .contains(problem.reason()))
                || installation.resource().filter(StoredObject::hasFailedTask).isPresent();
        boolean broken = installation
                .state()
                .all()
                .anyMatch(object -> scenario.releases().stream()
                        .anyMatch(release -> release.bad()
                                && release.name()
                                        .equals(object.annotations()
                                                .path(Scenario.RELEASE_ANNOTATION)
                                                .asText())));
        return !isWaitingForTurn() || installation.isReady() || explained || broken
                ? Optional.empty()
                : Optional.of(installation.describeUnrest());
    }

    /** Requires that the resource converges, unless it is deleted, and that its deletion leaves no more than it should. */
    void finish() {
        if (!surroundings.isDeleted()) {
            // A resource can look converged although the operator has yet to see a request for a task.
            installation.advanceClock(POSTPONEMENT);
            requireConvergence();
            if (installation.isReady()) {
                journal.add(new Journal.Converged());
                surroundings.addInvariants();
                if (scenario.harsh()) {
                    checkRestart();
                }
            }
            if (scenario.plan().needsFinalizer()) {
                surroundings.delete();
            }
        }
        if (surroundings.isDeleted()) {
            installation.awaitDeletion();
        }
        if (scenario.plan().has(Role.CLEANUP)) {
            ExpectedEnding leftovers = fresh.expect(owner.spec(), FreshInstallation::leftovers);
            installation.require(Promise.FINALIZES, () -> lines(leftovers.differences(installation.comparableFakes())));
        }
        installation.require(Promise.ISOLATES, installation.neighbors()::findTrouble);
        surroundings.checkInvariants();
    }

    private void requireConvergence() {
        installation.require(Promise.CONVERGES, this::findDivergence);
        if (installation.isAtRest()) {
            scenario.systems()
                    .findStrayMember(hasSeen(Journal.RecordLost.class))
                    .ifPresent(member -> {
                        throw new Violation(Promise.SATISFIES_SYSTEMS, member);
                    });
        }
    }

    private Optional<String> findDivergence() {
        if (installation.resource().filter(StoredObject::hasFailedTask).isPresent()) {
            return Optional.empty();
        }
        if (installation.state().findLeftBehind().orElse(null) instanceof StoredObject object) {
            return Optional.of(object.id() + " still exists\n" + installation.describeUnrest());
        }
        ExpectedEnding expected = fresh.expect(owner.spec(), FreshInstallation::state);
        return installation.isAtRest()
                ? lines(expected.differences(
                        installation.comparableState(fresh.of(owner.spec()).autoscaled())))
                : Optional.of(installation.describeUnrest());
    }

    /** The journal shows what else a restart must not do. */
    private void checkRestart() {
        Supplier<List<String>> versions = () -> installation
                .state()
                .all()
                .filter(it -> installation.state().originOf(it).isPresent() && !it.hasFinished() && !it.is(Job.class))
                .map(it -> it.id() + " with the UID " + it.uid() + " and the generation " + it.generation())
                .toList();
        List<String> changed = new ArrayList<>(versions.get());
        surroundings.perform(new Action.RestartOperator()).ifPresent(trace::add);
        installation.awaitIdle();
        changed.removeAll(versions.get());
        if (!changed.isEmpty()) {
            throw new Violation(Promise.RESTARTS_SAFELY, changed.getFirst() + " has changed");
        }
    }

    private static Optional<String> lines(List<String> differences) {
        return differences.isEmpty() ? Optional.empty() : Optional.of(String.join("\n", differences));
    }

    @Override
    public void close() {
        installation.close();
        surroundings.endDisturbances();
    }
}
