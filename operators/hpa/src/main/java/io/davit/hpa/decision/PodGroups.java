package io.davit.hpa.decision;

import io.davit.hpa.decision.PodClassification.Group;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Groups pods by whether their samples count for a metric.
 *
 * @param classifications the classification by pod name
 * @param readyCount the number of ready pods, whether or not they count
 */
record PodGroups(Map<String, PodClassification> classifications, int readyCount) {

    /** How long a pod must have been ready before it counts in safe mode. */
    private static final Duration WARM_UP_PERIOD = Duration.ofMinutes(1);

    /** Decides whether a pod's sample reflects its load. */
    private interface PodClassifier {
        PodClassification classify(Pod pod, Sample sample);
    }

    /** Groups pods as Kubernetes does: starting pods do not count for CPU. */
    static PodGroups of(
            Collection<Pod> pods, Map<String, Sample> metrics, String resource, HpaSettings settings, Instant now) {
        return of(
                pods,
                metrics,
                resource.equals("cpu")
                        ? (pod, sample) -> classifyForCpu(pod, sample, settings, now)
                        : (pod, sample) -> PodClassification.COUNTED);
    }

    /** Groups pods for safe mode: only pods that have warmed up count, for every metric. */
    static PodGroups forSafeMode(Collection<Pod> pods, Map<String, Sample> metrics) {
        return of(pods, metrics, PodGroups::classifyForSafeMode);
    }

    private static PodGroups of(Collection<Pod> pods, Map<String, Sample> metrics, PodClassifier rule) {
        Map<String, PodClassification> classificationsByPod = LinkedHashMap.newLinkedHashMap(pods.size());
        int readyCount = 0;
        for (Pod pod : pods) {
            String name = pod.getMetadata().getName();
            PodClassification classification = classify(pod, metrics.get(name), rule);
            classificationsByPod.put(name, classification);
            if (classification.group() != Group.IGNORED && isReady(pod)) {
                readyCount++;
            }
        }
        return new PodGroups(classificationsByPod, readyCount);
    }

    private static PodClassification classify(Pod pod, @Nullable Sample sample, PodClassifier rule) {
        if (pod.getMetadata().getDeletionTimestamp() != null) {
            return PodClassification.DELETED;
        }
        return switch (phase(pod)) {
            case "Succeeded", "Failed" -> PodClassification.TERMINATED;
            case "Pending" -> PodClassification.PENDING;
            default -> sample == null ? PodClassification.UNMEASURED : rule.classify(pod, sample);
        };
    }

    private static String phase(Pod pod) {
        return pod.getStatus() == null || pod.getStatus().getPhase() == null
                ? ""
                : pod.getStatus().getPhase();
    }

    /** Classifies a pod for CPU, whose usage may reflect startup rather than load. */
    private static PodClassification classifyForCpu(Pod pod, Sample sample, HpaSettings settings, Instant now) {
        Optional<PodCondition> ready = readyCondition(pod);
        if (ready.isEmpty() || pod.getStatus().getStartTime() == null) {
            return PodClassification.UNKNOWN;
        }
        Instant start = Instant.parse(pod.getStatus().getStartTime());
        Instant changed = parseTime(ready.get().getLastTransitionTime());
        boolean isUnready = "False".equals(ready.get().getStatus());
        if (start.plus(settings.cpuInitializationPeriod()).isAfter(now)) {
            return isUnready
                    ? PodClassification.STARTING
                    : sample.timestamp().isBefore(changed.plus(sample.window()))
                            ? PodClassification.JUST_READY
                            : PodClassification.COUNTED;
        }
        return isUnready && start.plus(settings.initialReadinessDelay()).isAfter(changed)
                ? PodClassification.NEVER_READY
                : PodClassification.COUNTED;
    }

    private static PodClassification classifyForSafeMode(Pod pod, Sample sample) {
        if (!isReady(pod)) {
            return PodClassification.NOT_READY;
        }
        return hasWarmedUp(pod, sample.timestamp().minus(sample.window()))
                ? PodClassification.COUNTED
                : PodClassification.WARMING_UP;
    }

    /** Returns whether the pod is ready, and had been so for a minute at the given time. */
    static boolean hasWarmedUp(Pod pod, Instant time) {
        return isReady(pod)
                && !time.isBefore(parseTime(readyCondition(pod).orElseThrow().getLastTransitionTime())
                        .plus(WARM_UP_PERIOD));
    }

    static boolean isReady(Pod pod) {
        return phase(pod).equals("Running")
                && readyCondition(pod)
                        .filter(each -> "True".equals(each.getStatus()))
                        .isPresent();
    }

    private static Instant parseTime(@Nullable String text) {
        return text == null ? Instant.EPOCH : Instant.parse(text);
    }

    private static Optional<PodCondition> readyCondition(Pod pod) {
        return pod.getStatus().getConditions().stream()
                .filter(condition -> "Ready".equals(condition.getType()))
                .findFirst();
    }

    int readyPodCount() {
        return podNames(Group.READY).size();
    }

    List<String> unreadyPods() {
        return podNames(Group.UNREADY);
    }

    List<String> podsWithoutMetrics() {
        return podNames(Group.MISSING);
    }

    /** Returns whether all pods count, apart from the ignored ones. */
    boolean areAllReadyOrIgnored() {
        return classifications.values().stream()
                .allMatch(each -> each.group() == Group.READY || each.group() == Group.IGNORED);
    }

    /** Returns the samples of the pods that count. Metrics may include pods that are not listed yet. */
    Map<String, Long> readyPodValues(Map<String, Sample> samples) {
        Map<String, Long> counted = new LinkedHashMap<>();
        samples.forEach((pod, sample) -> {
            if (classifications.getOrDefault(pod, PodClassification.COUNTED) == PodClassification.COUNTED) {
                counted.put(pod, sample.milliValue());
            }
        });
        return counted;
    }

    private List<String> podNames(Group group) {
        List<String> names = new ArrayList<>();
        classifications.forEach((name, classification) -> {
            if (classification.group() == group) {
                names.add(name);
            }
        });
        return names;
    }
}
