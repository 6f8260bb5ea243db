package io.davit.controllers.workloads.jobs;

import io.davit.controllers.workloads.PodControl;
import io.davit.controllers.workloads.PodStates;
import io.davit.controllers.workloads.ReplicaCounts;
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
    static final String TRACKING = "batch.kubernetes.io/job-tracking";

    private static final String INDEX = "batch.kubernetes.io/job-completion-index";
    private static final String FAILURES = "batch.kubernetes.io/job-index-failure-count";
    private static final String IGNORED_FAILURES = "batch.kubernetes.io/job-index-ignored-failure-count";
    private static final Duration INITIAL_BACKOFF = Duration.ofSeconds(10);
    private static final Duration MAX_BACKOFF = Duration.ofMinutes(10);

    private static final Comparator<Pod> MIN_ADVANCED_FIRST = Comparator.comparing(PodStates::isScheduled)
            .thenComparing(pod -> PodStates.phase(pod).equals("Running"))
            .thenComparing(PodStates::isReady)
            .thenComparing(pod -> PodStates.readySince(pod).orElse(Instant.MAX), Comparator.reverseOrder())
            .thenComparing(JobPods::restarts, Comparator.reverseOrder())
            .thenComparing(pod -> pod.getMetadata().getCreationTimestamp(), Comparator.reverseOrder());

    private JobPods() {}

    static boolean isIndexed(Job job) {
        return "Indexed".equals(job.getSpec().getCompletionMode());
    }

    static Pod build(Job job) {
        Pod pod = PodControl.pod(job, job.getSpec().getTemplate());
        pod.getMetadata()
                .setFinalizers(Stream.concat(pod.getMetadata().getFinalizers().stream(), Stream.of(TRACKING))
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
                .addToLabels(INDEX, number)
                .addToAnnotations(INDEX, number)
                .endMetadata()
                .editSpec()
                .withHostname(job.getMetadata().getName() + "-" + number)
                .withContainers(withCompletionIndexes(plain.getSpec().getContainers()))
                .withInitContainers(withCompletionIndexes(plain.getSpec().getInitContainers()))
                .endSpec();
        return pod.editMetadata()
                .addToAnnotations(failureCounts(job, replaced))
                .endMetadata()
                .build();
    }

    private static Map<String, String> failureCounts(Job job, @Nullable Pod replaced) {
        if (job.getSpec().getBackoffLimitPerIndex() == null) {
            return Map.of();
        }
        if (replaced == null) {
            return Map.of(FAILURES, "0");
        }
        int counted = previousFailures(replaced)
                + (PodFailureRules.evaluate(job, replaced).isIgnored() ? 0 : 1);
        int ignored = attempt(replaced) - counted;
        return ignored == 0
                ? Map.of(FAILURES, Integer.toString(counted))
                : Map.of(FAILURES, Integer.toString(counted), IGNORED_FAILURES, Integer.toString(ignored));
    }

    /** Returns the attempt number of the pod's index, starting at 1. Applies only with {@code backoffLimitPerIndex}. */
    static int attempt(Pod pod) {
        return previousFailures(pod) + number(pod, IGNORED_FAILURES).orElse(0) + 1;
    }

    /** The pod's index, if it is one of the Job's. */
    static OptionalInt index(Job job, Pod pod) {
        return number(pod, INDEX).stream()
                .filter(index ->
                        index >= 0 && index < ReplicaCounts.orZero(job.getSpec().getCompletions()))
                .findFirst();
    }

    /**
     * The active pods to delete: those of an Indexed Job whose index is out of range or has another pod, and then the least advanced ones.
     *
     * @param desired how many may remain
     */
    static List<Pod> surplus(Job job, List<Pod> active, int desired) {
        List<Pod> surplus = new ArrayList<>();
        Set<Integer> indexes = new HashSet<>();
        int retained = 0;
        for (Pod pod : active.stream().sorted(MIN_ADVANCED_FIRST.reversed()).toList()) {
            boolean valid = !isIndexed(job) || index(job, pod).stream().anyMatch(indexes::add);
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
                .withFieldPath("metadata.labels['" + INDEX + "']")
                .endFieldRef()
                .endValueFrom()
                .build();
        List<EnvVar> all = new ArrayList<>(container.getEnv());
        all.add(index);
        return container.edit().withEnv(all).build();
    }

    static int previousFailures(Pod pod) {
        return number(pod, FAILURES).orElse(0);
    }

    private static OptionalInt number(Pod pod, String annotation) {
        String text = pod.getMetadata().getAnnotations() == null
                ? null
                : pod.getMetadata().getAnnotations().get(annotation);
        try {
            return text == null ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(text));
        } catch (NumberFormatException e) {
            return OptionalInt.empty();
        }
    }

    static boolean isTracked(Pod pod) {
        return pod.getMetadata().getFinalizers() != null
                && pod.getMetadata().getFinalizers().contains(TRACKING);
    }

    static int restarts(Pod pod) {
        return containers(pod).mapToInt(ContainerStatus::getRestartCount).sum();
    }

    static Stream<ContainerStatus> containers(Pod pod) {
        return pod.getStatus() == null
                ? Stream.empty()
                : Stream.concat(
                        pod.getStatus().getInitContainerStatuses().stream(),
                        pod.getStatus().getContainerStatuses().stream());
    }

    static Instant finishTime(Pod pod) {
        Optional<Instant> last = containers(pod)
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
    static Instant nextStartTime(List<Pod> pods) {
        List<Pod> finished = pods.stream()
                .filter(PodStates::isTerminal)
                .sorted(Comparator.comparing(JobPods::finishTime).reversed())
                .toList();
        long failures = finished.stream()
                .takeWhile(pod -> PodStates.phase(pod).equals("Failed"))
                .count();
        return failures == 0 ? Instant.MIN : afterBackoff(finished.getFirst(), failures);
    }

    /** When the backoff ends that this pod's failure has begun. */
    static Instant afterBackoff(Pod failed, long failures) {
        Duration delay = INITIAL_BACKOFF.multipliedBy(1L << Math.min(failures - 1, 10));
        return finishTime(failed).plus(delay.compareTo(MAX_BACKOFF) > 0 ? MAX_BACKOFF : delay);
    }
}
