package io.davit.operator.runtime.reconcile.rollout;

import io.davit.operator.Events;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Phase;
import io.davit.operator.runtime.reconcile.step.Annotations;
import io.davit.operator.runtime.reconcile.step.Commands;
import io.davit.operator.runtime.status.StatusWriter;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Optional;

/** The conditions and Events of a paced rollout. They have no counts, which would rewrite every status at each step. */
final class RolloutMessages {

    private static final String HALTED_REASON = "RolloutHalted";

    private RolloutMessages() {}

    static Condition pending(HasMetadata resource, Optional<Key> failure) {
        String type = resource.getFullResourceName();
        Key key = Key.of(resource);
        if (Request.of(resource) == Request.SKIP) {
            return condition(
                    "True",
                    "Skipped",
                    "The rollout leaves this resource out; to update it, run %s %s-"
                            .formatted(Commands.annotate(resource), Request.ANNOTATION));
        }
        return failure.map(failed -> condition("True", HALTED_REASON, describeHalt(type, failed)))
                .orElseGet(() -> condition(
                        "True",
                        "WaitingForTurn",
                        "An update that restarts pods waits for its turn; to start it now, run "
                                + Request.NOW.command(type, key) + describeInvalidValues(resource)));
    }

    static Condition failed(HasMetadata resource) {
        return condition("False", HALTED_REASON, describeHalt(resource.getFullResourceName(), Key.of(resource)));
    }

    static String describeHalt(String type, Key failed) {
        return "The rollout has halted, because %s is not ready after its update. Roll the release back or repair that resource; to go on without it, run %s"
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

    static void recordEvent(Events events, HasMetadata resource, Phase before, Phase after) {
        Events own = events.rateLimitedBy(resource.getMetadata().getUid() + "/rollout");
        if (after == Phase.FAILED) {
            own.warning(resource, HALTED_REASON, describeHalt(resource.getFullResourceName(), Key.of(resource)));
        } else if (after == Phase.PENDING && !before.isWaiting()) {
            own.normal(resource, "UpdatePending", "An update that restarts pods waits for its turn");
        } else if (after == Phase.UPDATING) {
            own.normal(resource, "UpdateStarted", "It is this resource's turn in the rollout");
        } else if (after == Phase.UNPACED && !before.isUpdating()) {
            own.normal(
                    resource,
                    "UpdateStarted",
                    "The update does not wait, because of an edit, a repair, a failover, a rollback or a request");
        }
    }

    private static Condition condition(String status, String reason, String message) {
        return new ConditionBuilder()
                .withType(StatusWriter.UPDATE_PENDING_TYPE)
                .withStatus(status)
                .withReason(reason)
                .withMessage(message)
                .build();
    }
}
