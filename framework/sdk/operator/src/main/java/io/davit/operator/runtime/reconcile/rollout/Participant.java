package io.davit.operator.runtime.reconcile.rollout;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Held;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Need;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Phase;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Wait;
import io.davit.operator.runtime.reconcile.step.Annotations;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * A resource that waits for its turn in the rollout of one cause, or has it.
 *
 * @param edited whether an edit waits with it
 * @param sameRelease whether it waits although it has this release's ID already
 */
record Participant(
        Key key,
        String cause,
        Stage stage,
        Phase phase,
        boolean wasReady,
        Instant since,
        boolean edited,
        boolean sameRelease) {

    static final String ORDER_LABEL = "davit.io/rollout-order";

    /** A group starts when the one before it is done. */
    enum Stage {
        /** A repair or a failover needs the update, which then waits only during a halt. */
        URGENT,
        /** An edit needs the update, which then waits only for the budget, until the update is proven. */
        FRONT,
        FIRST,
        DEFAULT,
        LAST,
        /** The resource has not taken its turn. */
        OVERDUE;

        static Stage of(HasMetadata resource, Held held) {
            if (held.need() == Need.REPAIR_OR_FAILOVER) {
                return URGENT;
            }
            return held.edit() == RolloutState.Edit.NEW || held.need().impairs() ? FRONT : of(resource);
        }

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
    static final Comparator<Participant> BY_GROUP = Comparator.comparing(
                    (Participant each) -> !each.wasReady() && !each.isNeeded())
            .thenComparing(Participant::stage);

    static final Comparator<Participant> IN_ORDER =
            BY_GROUP.thenComparing(each -> each.key().toString());

    /** A paused resource keeps its turn, because it may have been paused to find out why its update has failed. */
    static List<Participant> of(HasMetadata resource, RolloutState state) {
        List<Participant> all = new ArrayList<>();
        if (resource.isMarkedForDeletion() || Request.of(resource) == Request.SKIP) {
            return all;
        }
        state.turns()
                .forEach((cause, turn) -> all.add(of(resource, cause, turn.phase(), turn.wasReady(), turn.since())));
        if (state.waiting() instanceof Wait wait && !Annotations.isPaused(resource)) {
            Held held = wait.held();
            boolean same = Objects.equals(
                    held.inputs().release(), state.applied().inputs().release());
            Key key = Key.of(resource);
            Stage stage = Stage.of(resource, held);
            held.causes()
                    .forEach(cause -> all.add(new Participant(
                            key, cause, stage, wait.phase(), wait.ready(), wait.since(), held.isEdited(), same)));
        }
        return all;
    }

    static Participant of(HasMetadata resource, String cause, Phase phase, boolean wasReady, Instant since) {
        return new Participant(Key.of(resource), cause, Stage.of(resource), phase, wasReady, since, false, false);
    }

    static List<Key> keysOf(List<Participant> participants, Predicate<Phase> phases) {
        return participants.stream()
                .filter(each -> phases.test(each.phase()))
                .map(Participant::key)
                .distinct()
                .toList();
    }

    boolean isNeeded() {
        return stage == Stage.URGENT || stage == Stage.FRONT;
    }

    boolean isPending() {
        return phase == Phase.PENDING;
    }

    Participant asPending() {
        return new Participant(key, cause, stage, Phase.PENDING, wasReady, since, edited, sameRelease);
    }

    Participant asLastInLine() {
        return new Participant(key, cause, Stage.OVERDUE, phase, false, since, edited, sameRelease);
    }
}
