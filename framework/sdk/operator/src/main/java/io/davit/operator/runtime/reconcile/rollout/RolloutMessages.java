package io.davit.operator.runtime.reconcile.rollout;

import io.davit.operator.Events;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Need;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Phase;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Wait;
import io.davit.operator.runtime.reconcile.step.Annotations;
import io.davit.operator.runtime.reconcile.step.Commands;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import io.davit.operator.runtime.status.UpdatePending;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Optional;
import java.util.stream.Collectors;

/** The conditions and Events of a paced rollout. They have no counts, which would rewrite every status at each step. */
final class RolloutMessages {

    static final String PENDING_REASON = "UpdatePending";

    private static final String HALTED_REASON = "RolloutHalted";

    private RolloutMessages() {}

    static Condition pending(HasMetadata resource, Wait wait, Optional<Key> failure) {
        String update = wait.held().causes().stream()
                        .map(cause -> cause.equals(RolloutState.RELEASE) ? "the operator's release or settings" : cause)
                        .collect(Collectors.joining(" and ", "An update for ", " restarts pods"))
                + (wait.held().edit() != RolloutState.Edit.NONE || wait.held().need() != Need.NONE
                        ? ", and a later change, such as an edit or a renewed certificate, waits with it"
                        : "")
                + "; " + adviseNow(resource) + ". ";
        if (Request.of(resource) == Request.SKIP) {
            return condition(
                    "True",
                    "Skipped",
                    update
                            + "The rollout leaves this resource out; to include it, run %s %s-"
                                    .formatted(Commands.annotate(resource), Request.ANNOTATION));
        }
        String order = wait.ready() || wait.held().isEdited()
                ? "It waits for its turn"
                : "It goes last, because this resource is not ready";
        return failure.map(failed ->
                        condition("True", HALTED_REASON, update + describeHalt(resource.getFullResourceName(), failed)))
                .orElseGet(() -> condition("True", "WaitingForTurn", update + order + describeInvalidValues(resource)));
    }

    static Problem editWaits(HasMetadata resource) {
        return new Problem(
                null, Severity.WAITING, PENDING_REASON, "the edit waits for a pending update; " + adviseNow(resource));
    }

    static Problem failoverWaits(HasMetadata resource) {
        return new Problem(
                null,
                Severity.WAITING,
                PENDING_REASON,
                "a repair or a failover is impossible without a pending update; " + adviseNow(resource));
    }

    private static String adviseNow(HasMetadata resource) {
        return "to start it now, run " + Request.NOW.command(resource.getFullResourceName(), Key.of(resource));
    }

    static Condition failed(HasMetadata resource) {
        return condition("False", HALTED_REASON, describeHalt(resource.getFullResourceName(), Key.of(resource)));
    }

    static boolean reportsFailure(Condition condition) {
        return UpdatePending.TYPE.equals(condition.getType())
                && "False".equals(condition.getStatus())
                && HALTED_REASON.equals(condition.getReason());
    }

    static String describeHalt(String type, Key failed) {
        return "The rollout has halted, because %s is not ready after its update. Revert the change or repair that resource; to go on without it, run %s"
                .formatted(failed, Request.SKIP.command(type, failed));
    }

    private static String describeInvalidValues(HasMetadata resource) {
        boolean order = resource.getMetadata().getLabels().containsKey(Participant.ORDER_LABEL)
                && Participant.Stage.of(resource) == Participant.Stage.DEFAULT;
        boolean request =
                Annotations.get(resource, Request.ANNOTATION).isPresent() && Request.of(resource) == Request.NONE;
        return (order ? ". The label " + Participant.ORDER_LABEL + " is ignored, because it must be first or last" : "")
                + (request
                        ? ". The annotation " + Request.ANNOTATION + " is ignored, because it must be now or skip"
                        : "");
    }

    static void recordEvent(Events events, HasMetadata resource, RolloutState before, RolloutState after) {
        Events own = events.rateLimitedBy(resource.getMetadata().getUid() + "/rollout");
        if (after.phase() == Phase.FAILED && before.phase() != Phase.FAILED) {
            own.warning(resource, HALTED_REASON, describeHalt(resource.getFullResourceName(), Key.of(resource)));
        } else if (after.waiting() != null && before.waiting() == null) {
            own.normal(resource, PENDING_REASON, "An update that restarts pods waits for its turn");
        } else if (!before.turns().keySet().containsAll(after.turns().keySet())) {
            own.normal(resource, "UpdateStarted", "It is this resource's turn in the rollout");
        }
    }

    private static Condition condition(String status, String reason, String message) {
        return new ConditionBuilder()
                .withType(UpdatePending.TYPE)
                .withStatus(status)
                .withReason(reason)
                .withMessage(message)
                .build();
    }
}
