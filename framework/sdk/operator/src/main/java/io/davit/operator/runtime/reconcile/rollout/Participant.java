package io.davit.operator.runtime.reconcile.rollout;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Phase;
import io.davit.operator.runtime.reconcile.step.Annotations;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** A resource that waits for its turn in a rollout, or has it. */
record Participant(Key key, Stage stage, Phase phase, boolean wasReady, Instant since) {

    static final String ORDER_LABEL = "davit.io/rollout-order";

    /** A group starts when the one before it is done. */
    enum Stage {
        FIRST,
        DEFAULT,
        LAST,
        /** The resource has not taken its turn. */
        OVERDUE;

        static Stage of(HasMetadata resource) {
            Map<String, String> labels =
                    Objects.requireNonNullElse(resource.getMetadata().getLabels(), Map.of());
            return switch (labels.getOrDefault(ORDER_LABEL, "").toLowerCase(Locale.ROOT)) {
                case "first" -> FIRST;
                case "last" -> LAST;
                default -> DEFAULT;
            };
        }
    }

    /** The update of a resource that is not ready proves nothing, so those go after all others. */
    static final Comparator<Participant> BY_GROUP =
            Comparator.comparing((Participant each) -> !each.wasReady()).thenComparing(Participant::stage);

    static final Comparator<Participant> IN_ORDER =
            BY_GROUP.thenComparing(each -> each.key().toString());

    /** A paused resource keeps its slot, because it may have been paused to find out why its update has failed. */
    static Optional<Participant> of(HasMetadata resource, RolloutState state) {
        boolean takesPart =
                state.phase().hasSlot() || (state.phase() == Phase.PENDING && !Annotations.isPaused(resource));
        return takesPart && !resource.isMarkedForDeletion() && Request.of(resource) != Request.SKIP
                ? Optional.of(new Participant(
                        Key.of(resource), Stage.of(resource), state.phase(), state.wasReady(), state.since()))
                : Optional.empty();
    }

    Participant asPending() {
        return new Participant(key, stage, Phase.PENDING, wasReady, since);
    }

    Participant asLastInLine() {
        return new Participant(key, Stage.OVERDUE, phase, false, since);
    }
}
