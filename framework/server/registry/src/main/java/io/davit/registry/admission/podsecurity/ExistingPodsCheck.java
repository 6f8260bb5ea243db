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

    private static final int MOST = 3000;
    private static final long LONGEST = Duration.ofSeconds(1).toNanos();

    private final String namespace;
    private final LevelVersion enforce;
    private final PodSecuritySettings settings;
    private final Map<String, Alike> byReasons = new HashMap<>();

    private ExistingPodsCheck(String namespace, LevelVersion enforce, PodSecuritySettings settings) {
        this.namespace = namespace;
        this.enforce = enforce;
        this.settings = settings;
    }

    /**
     * Returns the warnings, with the per-pod ones sorted.
     *
     * @param settings the exemptions
     * @param pods all pods in the namespace, each parsed lazily
     * @param nanos a monotonic clock
     */
    public static List<String> warnings(
            String namespace,
            LevelVersion enforce,
            PodSecuritySettings settings,
            List<Supplier<ObjectNode>> pods,
            LongSupplier nanos) {
        ExistingPodsCheck existing = new ExistingPodsCheck(namespace, enforce, settings);
        int checked = existing.check(pods, nanos);
        return existing.warnings(checked, pods.size());
    }

    /** Returns the number of pods checked. */
    private int check(List<Supplier<ObjectNode>> pods, LongSupplier nanos) {
        long start = nanos.getAsLong();
        Set<String> controllers = new HashSet<>();
        List<Supplier<ObjectNode>> later = new ArrayList<>();
        int checked = 0;
        for (Supplier<ObjectNode> each : pods) {
            if (checked == MOST) {
                return checked;
            }
            ObjectNode pod = each.get();
            String controller = controller(pod);
            if (controller.isEmpty() || controllers.add(controller)) {
                check(pod);
                checked++;
            } else {
                later.add(each);
            }
            if (nanos.getAsLong() - start > LONGEST) {
                return checked;
            }
        }
        for (Supplier<ObjectNode> each : later) {
            if (checked == MOST || nanos.getAsLong() - start > LONGEST) {
                return checked;
            }
            check(each.get());
            checked++;
        }
        return checked;
    }

    private static String controller(ObjectNode pod) {
        return pod.path("metadata")
                .path("ownerReferences")
                .valueStream()
                .filter(owner -> EvaluatedPod.isTrue(owner.path("controller")))
                .map(owner -> owner.path("uid").asString(""))
                .findFirst()
                .orElse("");
    }

    private void check(ObjectNode object) {
        EvaluatedPod pod = EvaluatedPod.of(object);
        if (settings.exempts(pod)) {
            return;
        }
        AggregateCheckResult found = Checks.find(enforce, pod);
        if (!found.isEmpty()) {
            String name = object.path("metadata").path("name").asString("");
            byReasons.merge(found.reasons(), new Alike(name, 1), Alike::and);
        }
    }

    private List<String> warnings(int checked, int total) {
        List<String> warnings = new ArrayList<>();
        if (checked < total) {
            warnings.add("new PodSecurity enforce level only checked against the first " + checked + " of " + total
                    + " existing pods");
        }
        if (!byReasons.isEmpty()) {
            warnings.add("existing pods in namespace \"" + namespace + "\" violate the new PodSecurity enforce level \""
                    + enforce + "\"");
        }
        byReasons.entrySet().stream()
                .map(alike -> alike.getValue() + ": " + alike.getKey())
                .sorted()
                .forEach(warnings::add);
        return warnings;
    }

    /** A group of pods with the same violations: the first name and the count. */
    private record Alike(String first, int count) {

        Alike and(Alike other) {
            return new Alike(
                    first.compareTo(other.first) <= 0 ? first : other.first, Math.addExact(count, other.count));
        }

        @Override
        public String toString() {
            int others = count - 1;
            return others == 0
                    ? first
                    : first + " (and " + others + " other " + ViolationText.plural("pod", others) + ")";
        }
    }
}
