package io.davit.test.lifecycle;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.test.fault.FailingTarget;
import io.davit.test.fault.Fault;
import io.davit.test.lifecycle.Scenario.Disturbance;
import java.time.Duration;

/**
 * Something that happens to a resource, its operator or its surroundings. An action that is impossible when its turn
 * comes is skipped, so that any part of a lifecycle is a lifecycle too. A {@code choice} picks one of the objects that
 * exist then.
 *
 * <p>To add one, carry it out in {@link Surroundings} and give it a weight in {@link LifecycleGenerator}.
 */
sealed interface Action {

    /** The owner applies another valid spec. */
    record Edit(int spec) implements Action {}

    /** The owner makes one of the scenario's mistakes in the current spec. */
    record Mistake(ObjectNode patch) implements Action {}

    /** The owner undoes the last edit. */
    record Revert() implements Action {}

    /** The owner runs {@code kubectl replace}, which drops the operator's annotations and finalizer. */
    record Replace() implements Action {}

    /** The owner deletes the resource for good. */
    record Delete() implements Action {}

    /** The owner deletes the ready resource, and applies its manifest again. */
    record Recreate() implements Action {}

    /** The owner saves the ready resource with {@code kubectl get}, deletes it, and applies that copy to a new process. */
    record ApplySavedCopy() implements Action {}

    /** A related object changes every second for half a minute, and ends as it began. */
    record ChangeOften() implements Action {}

    /** The resource is restored from a backup with a new UID, and finds its dependents orphaned. */
    record Restore(boolean withStatus) implements Action {}

    /** Another controller annotates the resource, so that the operator's next update of it has a conflict. */
    record Stamp() implements Action {}

    /** A machine gives the resource another label. */
    record Relabel() implements Action {}

    /** Someone gives the resource a label that the operator's selector excludes. */
    record Unselect() implements Action {}

    /** A GitOps controller applies the current manifest again. */
    record Reapply() implements Action {}

    /** A given Secret gets other data, as when a certificate is renewed. It gets the former data back in the end. */
    record RenewSecret() implements Action {}

    /** Someone copies a dependent with its labels, under another name. */
    record CopyDependent(int choice) implements Action {
        /** The choice of the first one in the target. */
        static final int IN_TARGET = -1;
    }

    /** The {@link Neighbors} move in. */
    record AddNeighbors(int choice) implements Action {}

    /** Someone deletes a dependent that holds no data. */
    record DeleteDependent(int choice) implements Action {}

    /** An administrator asks for a member to be restarted or replaced. */
    record RequestDisruption(boolean replace, int choice) implements Action {}

    record RequestTask(String annotation) implements Action {}

    record Pause() implements Action {}

    record DamagePod(Damage damage, int choice) implements Action {
        /** The choice of the last member in the first group. */
        static final int LAST_MEMBER = -1;
    }

    /** What can happen to a pod without the operator. */
    enum Damage {
        DELETED,
        DRAINED,
        EVICTED_BY_KUBELET,
        UNHEALTHY,
        VOLUME_LOST
    }

    /** A method throws from now on: {@code Waiting}, or else an error. */
    record Outage(String method, boolean waits) implements Action {}

    /** The calls of a method block from now on, until they are interrupted. */
    record Hang(String method) implements Action {}

    /** The process freezes for longer than its renew deadline, and another replica takes its Lease or its shards. */
    record LoseLease() implements Action {}

    /** The leader is cut off from the Lease and stays as a standby, and the other of two replicas takes over. */
    record SwitchLeader() implements Action {}

    /** The target that the resource selects, or else the other one, is unavailable from now on. */
    record FailTarget(FailingTarget.Outage outage, boolean selected) implements Action {}

    /** The owner selects the other target, after a backup if the resource is at rest. */
    record SelectTarget() implements Action {}

    /** An administrator confirms a move, or the deletion of a second copy, as the resource's conditions offer. */
    record ConfirmMove() implements Action {}

    /** An administrator gives up a target, as the resource's conditions offer. */
    record AbandonTarget() implements Action {}

    /** The confirmation of an earlier move is set again. */
    record RepeatConfirmation() implements Action {}

    /** The resource is restored from the backup of the last {@link SelectTarget}. */
    record RestoreBeforeMove(boolean withStatus) implements Action {}

    /** The {@link SecondInstallation} starts, with a saved copy of the resource or else with its manifest. */
    record AddInstallation(boolean savedCopy) implements Action {}

    /** The call in progress throws: {@code Waiting}, or else an error. */
    record FailCall(boolean waits) implements Action {}

    /** The write or the external call in progress has a fault, such as a crash. */
    record Inject(Fault fault) implements Action {}

    record Disturb(Disturbance disturbance) implements Action {}

    record StopOperator() implements Action {}

    record RestartOperator() implements Action {}

    /** An administrator upgrades the operator or rolls it back, to one of the scenario's releases. */
    record InstallRelease(int index) implements Action {}

    /** An administrator lets the resource take its turn in a rollout now, or else has it skipped. */
    record SteerRollout(boolean now) implements Action {}

    /** The operator is installed again without access to the other tenant's namespace, for good. */
    record ForbidTenant() implements Action {}

    /** Everything that lasts ends, the owner corrects a mistake, and time passes until the resource is at rest. */
    record Rest() implements Action {}

    /** Everything that lasts ends, except for a mistake. */
    record Recover() implements Action {}

    /** The clock advances, and the operator then goes as far as it gets without a longer wait. */
    record Wait(Duration time) implements Action {}
}
