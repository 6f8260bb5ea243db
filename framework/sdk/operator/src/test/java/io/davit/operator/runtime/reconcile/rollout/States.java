package io.davit.operator.runtime.reconcile.rollout;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The rollout states of table tests. */
final class States {

    private States() {}

    /**
     * Returns the state of a resource that has release 1, and that has waited for release 2 or had its turn since the given time.
     *
     * @param description the name of a phase, an {@link RolloutState.Edit} or a {@link RolloutState.Need} other than
     *     {@code NONE}, and {@code unready}, separated by spaces
     */
    static RolloutState of(String description, Instant since) {
        return of(description, RolloutState.RELEASE, since);
    }

    static RolloutState of(String description, String cause, Instant since) {
        List<String> words = List.of(description.split(" ", -1));
        RolloutState.Phase phase = find(RolloutState.Phase.values(), words);
        boolean ready = !words.contains("unready");
        Map<String, RolloutState.Turn> turns =
                phase == RolloutState.Phase.UPDATING || phase == RolloutState.Phase.FAILED
                        ? Map.of(cause, new RolloutState.Turn(since, ready, null, phase == RolloutState.Phase.FAILED))
                        : Map.of();
        RolloutState.Held held = new RolloutState.Held(
                Set.of(cause),
                new Inputs("2", 1, null, null, Map.of()),
                Set.of(),
                Map.of(),
                find(RolloutState.Edit.values(), words),
                find(RolloutState.Need.values(), words));
        return RolloutState.unrecorded("1", 1, new RolloutState.Finished("revision"), turns)
                .with(
                        phase.isWaiting()
                                ? new RolloutState.Wait(held, since, ready, phase == RolloutState.Phase.STARTING)
                                : null);
    }

    /** Returns the annotation's value. */
    static String toJson(HasMetadata resource, RolloutState state) {
        return PacedTests.ANNOTATION
                .toMetadataPatch(resource, state, false)
                .at("/annotations/sites~1rollout-state")
                .asText();
    }

    private static <E extends Enum<E>> E find(E[] constants, List<String> words) {
        return Stream.of(constants)
                .filter(each -> words.contains(each.name()))
                .findFirst()
                .orElse(constants[0]);
    }
}
