package io.davit.operator.runtime.reconcile.rollout;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Phase;
import io.davit.operator.runtime.reconcile.step.Annotations;
import io.davit.operator.runtime.state.StateAnnotation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes rollouts for people, from nothing but the resources' metadata. All methods are pure. */
public final class RolloutProgress {

    private static final int MAX_NAMES = 5;

    private RolloutProgress() {}

    /** Returns whether an operator paces the resource's updates. */
    public static boolean isPaced(HasMetadata resource) {
        return annotationsOf(resource).findAny().isPresent();
    }

    /**
     * Returns a few lines about each rollout that is under way among the resources.
     *
     * @param type such as {@code webpages.example.com}
     */
    public static List<String> describe(String type, HasMetadata resource, List<? extends HasMetadata> resources) {
        return annotationsOf(resource)
                .flatMap(annotation -> describe(type, Key.of(resource), resources, annotation).stream())
                .toList();
    }

    private static List<String> describe(
            String type, Key key, List<? extends HasMetadata> resources, RolloutAnnotation annotation) {
        List<Participant> participants = new ArrayList<>();
        int total = 0;
        int leftOut = 0;
        for (HasMetadata resource : resources) {
            if (annotation.read(resource).orElse(null) instanceof RolloutState state) {
                Optional<Participant> participant =
                        Participant.of(resource, state).stream().max(Comparator.comparing(Participant::phase));
                participant.ifPresent(participants::add);
                total++;
                leftOut += participant.isEmpty() && state.phase().isWaiting() ? 1 : 0;
            }
        }
        if (participants.isEmpty() && leftOut == 0) {
            return List.of();
        }
        participants.sort(Participant.IN_ORDER);
        List<Key> waiting = Participant.keysOf(participants, Phase::isWaiting);
        List<Key> updating = Participant.keysOf(participants, phase -> phase == Phase.UPDATING);
        List<Key> failed = Participant.keysOf(participants, phase -> phase == Phase.FAILED);
        List<String> lines = new ArrayList<>();
        lines.add("%d of %d resources are up to date: %d updating, %d failed, %d waiting%s"
                .formatted(
                        total - participants.size() - leftOut,
                        total,
                        updating.size(),
                        failed.size(),
                        waiting.size(),
                        leftOut == 0 ? "" : ", " + leftOut + " skipped or paused"));
        failed.stream().limit(MAX_NAMES).forEach(each -> lines.add(RolloutMessages.describeHalt(type, each)));
        if (!updating.isEmpty()) {
            lines.add("Updating: "
                    + updating.stream().limit(MAX_NAMES).map(Key::toString).collect(Collectors.joining(", ")));
        }
        if (waiting.contains(key)) {
            lines.add("%s is number %d in line".formatted(key, waiting.indexOf(key) + 1));
        }
        return lines;
    }

    /** Returns a line for each resource, in the order in which a rollout would update them. */
    public static List<String> predictOrder(List<HasMetadata> resources, Predicate<HasMetadata> isReady) {
        return resources.stream()
                .filter(resource -> !resource.isMarkedForDeletion()
                        && !Annotations.isPaused(resource)
                        && Request.of(resource) != Request.SKIP)
                .map(it -> Participant.of(it, RolloutState.RELEASE, Phase.PENDING, isReady.test(it), Instant.EPOCH))
                .sorted(Participant.IN_ORDER)
                .map(each -> each.key()
                        + (each.stage() == Participant.Stage.DEFAULT
                                ? ""
                                : " (" + each.stage().name().toLowerCase(Locale.ROOT) + ")")
                        + (each.wasReady() ? "" : " (not ready)"))
                .toList();
    }

    private static Stream<RolloutAnnotation> annotationsOf(HasMetadata resource) {
        String suffix = StateAnnotation.ROLLOUT_STATE_SUFFIX;
        return Objects.requireNonNullElse(resource.getMetadata().getAnnotations(), Map.<String, String>of())
                .keySet()
                .stream()
                .filter(name -> name.endsWith(suffix))
                .sorted()
                .map(name -> new RolloutAnnotation(name.substring(0, name.length() - suffix.length())));
    }
}
