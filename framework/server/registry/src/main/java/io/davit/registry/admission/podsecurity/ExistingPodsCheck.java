package io.davit.registry.admission.podsecurity;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reports the existing pods in a namespace that violate a new enforce level. The check is limited in time and pod
 * count, so one pod of each controller is checked first.
 */
public final class ExistingPodsCheck {

    private static final int MAX_PODS = 3000;
    private static final long TIMEOUT_NANOS = Duration.ofSeconds(1).toNanos();

    private final String namespace;
    private final LevelVersion enforceLevel;
    private final PodSecuritySettings settings;
    private final Map<String, PodGroup> podsByReasons = new HashMap<>();

    private ExistingPodsCheck(String namespace, LevelVersion enforceLevel, PodSecuritySettings settings) {
        this.namespace = namespace;
        this.enforceLevel = enforceLevel;
        this.settings = settings;
    }

    /**
     * Returns the warnings, with the per-pod ones sorted.
     *
     * @param settings the exemptions
     * @param pods all pods in the namespace, each parsed lazily
     * @param nanoTime a monotonic clock
     */
    public static List<String> collectWarnings(
            String namespace,
            LevelVersion enforce,
            PodSecuritySettings settings,
            List<Supplier<ObjectNode>> pods,
            LongSupplier nanoTime) {
        ExistingPodsCheck existing = new ExistingPodsCheck(namespace, enforce, settings);
        int checked = existing.checkPods(pods, nanoTime);
        return existing.formatWarnings(checked, pods.size());
    }

    /** Returns the number of pods checked. */
    private int checkPods(List<Supplier<ObjectNode>> pods, LongSupplier nanoTime) {
        long start = nanoTime.getAsLong();
        Set<String> controllers = new HashSet<>();
        List<Supplier<ObjectNode>> deferred = new ArrayList<>();
        int checked = 0;
        for (Supplier<ObjectNode> each : pods) {
            if (checked == MAX_PODS) {
                return checked;
            }
            ObjectNode pod = each.get();
            String controller = controllerUidOf(pod);
            if (controller.isEmpty() || controllers.add(controller)) {
                checkPod(pod);
                checked++;
            } else {
                deferred.add(each);
            }
            if (nanoTime.getAsLong() - start > TIMEOUT_NANOS) {
                return checked;
            }
        }
        for (Supplier<ObjectNode> each : deferred) {
            if (checked == MAX_PODS || nanoTime.getAsLong() - start > TIMEOUT_NANOS) {
                return checked;
            }
            checkPod(each.get());
            checked++;
        }
        return checked;
    }

    private static String controllerUidOf(ObjectNode pod) {
        return pod.path("metadata")
                .path("ownerReferences")
                .valueStream()
                .filter(owner -> EvaluatedPod.isTrue(owner.path("controller")))
                .map(owner -> owner.path("uid").asString(""))
                .findFirst()
                .orElse("");
    }

    private void checkPod(ObjectNode object) {
        EvaluatedPod pod = EvaluatedPod.of(object);
        if (settings.exempts(pod)) {
            return;
        }
        AggregateCheckResult result = Checks.evaluate(enforceLevel, pod);
        if (!result.isEmpty()) {
            String name = object.path("metadata").path("name").asString("");
            podsByReasons.merge(result.reasons(), new PodGroup(name, 1), PodGroup::merge);
        }
    }

    private List<String> formatWarnings(int checked, int total) {
        List<String> warnings = new ArrayList<>();
        if (checked < total) {
            warnings.add("new PodSecurity enforce level only checked against the first " + checked + " of " + total
                    + " existing pods");
        }
        if (!podsByReasons.isEmpty()) {
            warnings.add("existing pods in namespace \"" + namespace + "\" violate the new PodSecurity enforce level \""
                    + enforceLevel + "\"");
        }
        podsByReasons.entrySet().stream()
                .map(group -> group.getValue() + ": " + group.getKey())
                .sorted()
                .forEach(warnings::add);
        return warnings;
    }

    /** A group of pods with the same violations: the first name and the count. */
    private record PodGroup(String firstPodName, int count) {

        PodGroup merge(PodGroup other) {
            return new PodGroup(
                    firstPodName.compareTo(other.firstPodName) <= 0 ? firstPodName : other.firstPodName,
                    Math.addExact(count, other.count));
        }

        @Override
        public String toString() {
            int others = count - 1;
            return others == 0
                    ? firstPodName
                    : firstPodName + " (and " + others + " other " + ViolationText.pluralize("pod", others) + ")";
        }
    }
}
