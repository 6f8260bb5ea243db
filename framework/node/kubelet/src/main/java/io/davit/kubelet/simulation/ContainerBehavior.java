package io.davit.kubelet.simulation;

import io.davit.kubelet.ContainerRuntime.Exited;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The behavior of a simulated container. It comes from the pod's {@code simulated.davit.io/…} annotations, then from
 * the container's command, then from the default: containers of Jobs succeed after a second, and all others keep
 * running.
 *
 * @param startAfter the delay before its first start
 * @param readyAfter how long after starting it begins to respond
 * @param unhealthyAfter how long after starting it begins to respond with errors; empty for never
 * @param runFor how long it runs; empty if it runs until it is stopped
 * @param stopAfter how long it takes to terminate gracefully
 * @param oomKilled whether it exceeds its memory limit and is OOM-killed
 */
record ContainerBehavior(
        Duration startAfter,
        Duration readyAfter,
        Optional<Duration> unhealthyAfter,
        Optional<Duration> runFor,
        int exitCode,
        Duration stopAfter,
        boolean oomKilled) {

    static final ContainerBehavior RUNS_FOREVER = new ContainerBehavior(
            Duration.ZERO, Duration.ZERO, Optional.empty(), Optional.empty(), 0, Duration.ZERO, false);

    private static final String ANNOTATION_PREFIX = "simulated.davit.io/";
    private static final int SIGKILL_EXIT_CODE = 137;
    private static final Duration JOB_DURATION = Duration.ofSeconds(1);
    private static final Pattern DURATION_PATTERN = Pattern.compile("(\\d{1,9})(ms|s|m|h)");

    /** Thrown for an invalid annotation. The message describes the valid values. */
    static final class InvalidAnnotationException extends RuntimeException {

        private static final long serialVersionUID = 1;

        InvalidAnnotationException(String message) {
            super(message, null, false, false);
        }
    }

    /**
     * @throws InvalidAnnotationException if an annotation is invalid
     */
    static ContainerBehavior of(Pod pod, Container container) {
        Optional<SleepScript> script =
                MainProcess.isInteractive(container) ? Optional.empty() : SleepScript.of(container);
        Optional<Duration> defaultValue =
                isJobPod(pod) || isInitContainer(pod, container) ? Optional.of(JOB_DURATION) : Optional.empty();
        Optional<String> code = findAnnotation(pod, container, "exit-code");
        boolean exceedsLimit = exceedsMemoryLimit(pod, container);
        Optional<Duration> runs = parseDurationAnnotation(pod, container, "run-for")
                .or(() -> exceedsLimit ? Optional.of(JOB_DURATION) : Optional.empty())
                .or(() -> script.map(SleepScript::runTime))
                .or(() -> code.map(any -> JOB_DURATION))
                .or(() -> defaultValue);
        return new ContainerBehavior(
                parseDurationAnnotation(pod, container, "start-after").orElse(Duration.ZERO),
                parseDurationAnnotation(pod, container, "ready-after").orElse(Duration.ZERO),
                parseDurationAnnotation(pod, container, "unhealthy-after"),
                runs,
                exceedsLimit
                        ? SIGKILL_EXIT_CODE
                        : code.map(ContainerBehavior::parseExitCode)
                                .or(() -> script.map(SleepScript::exitCode))
                                .orElse(0),
                parseDurationAnnotation(pod, container, "stop-after").orElse(Duration.ZERO),
                exceedsLimit);
    }

    /** Returns the container's state after it exits on its own. */
    Exited exitedState(Instant at) {
        return oomKilled ? new Exited(exitCode, "OOMKilled", at) : Exited.of(exitCode, at);
    }

    /** Returns whether the {@code memory} annotation exceeds the container's limit. */
    private static boolean exceedsMemoryLimit(Pod pod, Container container) {
        Quantity limit =
                container.getResources() == null || container.getResources().getLimits() == null
                        ? null
                        : container.getResources().getLimits().get("memory");
        try {
            return limit != null
                    && findAnnotation(pod, container, "memory")
                            .filter(text -> new Quantity(text.strip())
                                            .getNumericalAmount()
                                            .compareTo(limit.getNumericalAmount())
                                    > 0)
                            .isPresent();
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static boolean isJobPod(Pod pod) {
        for (OwnerReference owner : pod.getMetadata().getOwnerReferences()) {
            if (owner.getKind().equals("Job")) {
                return true;
            }
        }
        return false;
    }

    private static boolean isInitContainer(Pod pod, Container container) {
        return pod.getSpec().getInitContainers().contains(container) && !"Always".equals(container.getRestartPolicy());
    }

    /** Returns the annotation for this container, such as {@code run-for.web}, or else the one for all containers. */
    static Optional<String> findAnnotation(Pod pod, Container container, String name) {
        Map<String, String> annotations =
                Objects.requireNonNullElse(pod.getMetadata().getAnnotations(), Map.of());
        if (annotations.isEmpty()) {
            return Optional.empty();
        }
        @Nullable String containerValue = annotations.get(ANNOTATION_PREFIX + name + "." + container.getName());
        return Optional.ofNullable(containerValue)
                .or(() -> Optional.ofNullable(annotations.get(ANNOTATION_PREFIX + name)));
    }

    private static Optional<Duration> parseDurationAnnotation(Pod pod, Container container, String name) {
        return findAnnotation(pod, container, name).map(text -> {
            if (!DURATION_PATTERN.matcher(text).matches()) {
                throw new InvalidAnnotationException(
                        "annotation %s%s must be a duration such as 500ms, 5s or 2m, not %s"
                                .formatted(ANNOTATION_PREFIX, name, text));
            }
            return parseDuration(text);
        });
    }

    /** @param text such as {@code 500ms} */
    static Duration parseDuration(String text) {
        Matcher time = DURATION_PATTERN.matcher(text);
        if (!time.matches()) {
            throw new IllegalArgumentException(text);
        }
        long amount = Long.parseLong(time.group(1));
        return switch (time.group(2)) {
            case "ms" -> Duration.ofMillis(amount);
            case "m" -> Duration.ofMinutes(amount);
            case "h" -> Duration.ofHours(amount);
            default -> Duration.ofSeconds(amount);
        };
    }

    private static int parseExitCode(String text) {
        try {
            int code = Integer.parseInt(text);
            if (code >= 0 && code <= 255) {
                return code;
            }
        } catch (NumberFormatException e) {
            // reported below
        }
        throw new InvalidAnnotationException(
                "annotation %sexit-code must be a number from 0 to 255, not %s".formatted(ANNOTATION_PREFIX, text));
    }
}
