package io.davit.controllers.workloads.jobs;

import io.davit.controllers.workloads.PodControl;
import io.davit.controllers.workloads.PodStates;
import io.davit.controllers.workloads.ReplicaCounts;
import io.davit.model.internal.ExponentialBackoff;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the pods of Jobs, and reads their indexes and states. */
final class JobPods {

    /** The finalizer that retains a pod until it has been counted. */
    static final String TRACKING_FINALIZER = "batch.kubernetes.io/job-tracking";

    private static final String COMPLETION_INDEX_KEY = "batch.kubernetes.io/job-completion-index";
    private static final String INDEX_FAILURE_COUNT_ANNOTATION = "batch.kubernetes.io/job-index-failure-count";
    private static final String INDEX_IGNORED_FAILURE_COUNT_ANNOTATION =
            "batch.kubernetes.io/job-index-ignored-failure-count";
    private static final ExponentialBackoff BACKOFF =
            ExponentialBackoff.doubling(Duration.ofSeconds(10), Duration.ofMinutes(10));

    private static final Comparator<Pod> DELETION_ORDER = Comparator.comparing(PodStates::isScheduled)
            .thenComparing(pod -> PodStates.phase(pod).equals("Running"))
            .thenComparing(PodStates::isReady)
            .thenComparing(pod -> PodStates.readySince(pod).orElse(Instant.MAX), Comparator.reverseOrder())
            .thenComparing(JobPods::restartCount, Comparator.reverseOrder())
            .thenComparing(pod -> pod.getMetadata().getCreationTimestamp(), Comparator.reverseOrder());

    private JobPods() {}

    static boolean isIndexed(Job job) {
        return "Indexed".equals(job.getSpec().getCompletionMode());
    }

    static Pod build(Job job) {
        Pod pod = PodControl.podFromTemplate(job, job.getSpec().getTemplate());
        pod.getMetadata()
                .setFinalizers(Stream.concat(pod.getMetadata().getFinalizers().stream(), Stream.of(TRACKING_FINALIZER))
                        .distinct()
                        .toList());
        return pod;
    }

    /** @param replaced the failed pod of this index, whose failure counts the new one carries on */
    static Pod build(Job job, int index, @Nullable Pod replaced) {
        String number = Integer.toString(index);
        Pod plain = build(job);
        PodBuilder pod = new PodBuilder(plain)
                .editMetadata()
                .withGenerateName(job.getMetadata().getName() + "-" + number + "-")
                .addToLabels(COMPLETION_INDEX_KEY, number)
                .addToAnnotations(COMPLETION_INDEX_KEY, number)
                .endMetadata()
                .editSpec()
                .withHostname(job.getMetadata().getName() + "-" + number)
                .withContainers(withCompletionIndexes(plain.getSpec().getContainers()))
                .withInitContainers(withCompletionIndexes(plain.getSpec().getInitContainers()))
                .endSpec();
        return pod.editMetadata()
                .addToAnnotations(failureCountAnnotations(job, replaced))
                .endMetadata()
                .build();
    }

    private static Map<String, String> failureCountAnnotations(Job job, @Nullable Pod replaced) {
        if (job.getSpec().getBackoffLimitPerIndex() == null) {
            return Map.of();
        }
        if (replaced == null) {
            return Map.of(INDEX_FAILURE_COUNT_ANNOTATION, "0");
        }
        int counted = indexFailureCount(replaced)
                + (PodFailureRules.evaluate(job, replaced).isIgnored() ? 0 : 1);
        int ignored = attemptNumber(replaced) - counted;
        return ignored == 0
                ? Map.of(INDEX_FAILURE_COUNT_ANNOTATION, Integer.toString(counted))
                : Map.of(
                        INDEX_FAILURE_COUNT_ANNOTATION,
                        Integer.toString(counted),
                        INDEX_IGNORED_FAILURE_COUNT_ANNOTATION,
                        Integer.toString(ignored));
    }

    /** Returns the attempt number of the pod's index, starting at 1. Applies only with {@code backoffLimitPerIndex}. */
    static int attemptNumber(Pod pod) {
        return indexFailureCount(pod)
                + intAnnotation(pod, INDEX_IGNORED_FAILURE_COUNT_ANNOTATION).orElse(0)
                + 1;
    }

    /** The pod's index, if it is one of the Job's. */
    static OptionalInt completionIndex(Job job, Pod pod) {
        return intAnnotation(pod, COMPLETION_INDEX_KEY).stream()
                .filter(index ->
                        index >= 0 && index < ReplicaCounts.orZero(job.getSpec().getCompletions()))
                .findFirst();
    }

    /**
     * The active pods to delete: those of an Indexed Job whose index is out of range or has another pod, and then the least advanced ones.
     *
     * @param desired how many may remain
     */
    static List<Pod> excessPods(Job job, List<Pod> active, int desired) {
        List<Pod> surplus = new ArrayList<>();
        Set<Integer> indexes = new HashSet<>();
        int retained = 0;
        for (Pod pod : active.stream().sorted(DELETION_ORDER.reversed()).toList()) {
            boolean valid =
                    !isIndexed(job) || completionIndex(job, pod).stream().anyMatch(indexes::add);
            if (!valid || retained++ >= desired) {
                surplus.add(pod);
            }
        }
        return surplus;
    }

    private static List<Container> withCompletionIndexes(List<Container> containers) {
        return containers.stream().map(JobPods::withCompletionIndex).toList();
    }

    private static Container withCompletionIndex(Container container) {
        if (container.getEnv().stream().anyMatch(each -> each.getName().equals("JOB_COMPLETION_INDEX"))) {
            return container;
        }
        EnvVar index = new EnvVarBuilder()
                .withName("JOB_COMPLETION_INDEX")
                .withNewValueFrom()
                .withNewFieldRef()
                .withFieldPath("metadata.labels['" + COMPLETION_INDEX_KEY + "']")
                .endFieldRef()
                .endValueFrom()
                .build();
        List<EnvVar> all = new ArrayList<>(container.getEnv());
        all.add(index);
        return container.edit().withEnv(all).build();
    }

    static int indexFailureCount(Pod pod) {
        return intAnnotation(pod, INDEX_FAILURE_COUNT_ANNOTATION).orElse(0);
    }

    private static OptionalInt intAnnotation(Pod pod, String annotation) {
        String text = pod.getMetadata().getAnnotations() == null
                ? null
                : pod.getMetadata().getAnnotations().get(annotation);
        try {
            return text == null ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(text));
        } catch (NumberFormatException e) {
            return OptionalInt.empty();
        }
    }

    static boolean hasTrackingFinalizer(Pod pod) {
        return pod.getMetadata().getFinalizers() != null
                && pod.getMetadata().getFinalizers().contains(TRACKING_FINALIZER);
    }

    static int restartCount(Pod pod) {
        return containerStatuses(pod).mapToInt(ContainerStatus::getRestartCount).sum();
    }

    static Stream<ContainerStatus> containerStatuses(Pod pod) {
        return pod.getStatus() == null
                ? Stream.empty()
                : Stream.concat(
                        pod.getStatus().getInitContainerStatuses().stream(),
                        pod.getStatus().getContainerStatuses().stream());
    }

    static Instant finishTime(Pod pod) {
        Optional<Instant> last = containerStatuses(pod)
                .map(status ->
                        status.getState() == null ? null : status.getState().getTerminated())
                .filter(Objects::nonNull)
                .map(ContainerStateTerminated::getFinishedAt)
                .filter(Objects::nonNull)
                .map(Instant::parse)
                .max(Comparator.naturalOrder());
        return last.or(() -> PodStates.unreadySince(pod))
                .orElseGet(() -> Instant.parse(pod.getMetadata().getCreationTimestamp()));
    }

    /** Returns when the next pod may start. The backoff grows with each failure until a pod succeeds. */
    static Instant nextPodCreationTime(List<Pod> pods) {
        List<Pod> finished = pods.stream()
                .filter(PodStates::isTerminal)
                .sorted(Comparator.comparing(JobPods::finishTime).reversed())
                .toList();
        long failures = finished.stream()
                .takeWhile(pod -> PodStates.phase(pod).equals("Failed"))
                .count();
        return failures == 0 ? Instant.MIN : backoffExpiry(finished.getFirst(), failures);
    }

    /** When the backoff ends that this pod's failure has begun. */
    static Instant backoffExpiry(Pod failed, long failures) {
        return finishTime(failed).plus(BACKOFF.delayAfter(failures - 1));
    }
}
