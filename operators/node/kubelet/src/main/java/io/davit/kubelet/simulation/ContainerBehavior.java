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
 * @param tooLarge whether it exceeds its memory limit and is OOM-killed
 */
record ContainerBehavior(
        Duration startAfter,
        Duration readyAfter,
        Optional<Duration> unhealthyAfter,
        Optional<Duration> runFor,
        int exitCode,
        Duration stopAfter,
        boolean tooLarge) {

    static final ContainerBehavior RUNS_FOREVER = new ContainerBehavior(
            Duration.ZERO, Duration.ZERO, Optional.empty(), Optional.empty(), 0, Duration.ZERO, false);

    private static final String PREFIX = "simulated.davit.io/";
    private static final int SIGKILL_EXIT_CODE = 137;
    private static final Duration JOB_DURATION = Duration.ofSeconds(1);
    private static final Pattern TIME = Pattern.compile("(\\d{1,9})(ms|s|m|h)");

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
                isOfJob(pod) || isInit(pod, container) ? Optional.of(JOB_DURATION) : Optional.empty();
        Optional<String> code = annotation(pod, container, "exit-code");
        boolean tooLarge = isTooLarge(pod, container);
        Optional<Duration> runs = time(pod, container, "run-for")
                .or(() -> tooLarge ? Optional.of(JOB_DURATION) : Optional.empty())
                .or(() -> script.map(SleepScript::time))
                .or(() -> code.map(any -> JOB_DURATION))
                .or(() -> defaultValue);
        return new ContainerBehavior(
                time(pod, container, "start-after").orElse(Duration.ZERO),
                time(pod, container, "ready-after").orElse(Duration.ZERO),
                time(pod, container, "unhealthy-after"),
                runs,
                tooLarge
                        ? SIGKILL_EXIT_CODE
                        : code.map(ContainerBehavior::exitCode)
                                .or(() -> script.map(SleepScript::exitCode))
                                .orElse(0),
                time(pod, container, "stop-after").orElse(Duration.ZERO),
                tooLarge);
    }

    /** Returns the container's state after it exits on its own. */
    Exited exitedState(Instant at) {
        return tooLarge ? new Exited(exitCode, "OOMKilled", at) : Exited.with(exitCode, at);
    }

    /** Returns whether the {@code memory} annotation exceeds the container's limit. */
    private static boolean isTooLarge(Pod pod, Container container) {
        Quantity limit =
                container.getResources() == null || container.getResources().getLimits() == null
                        ? null
                        : container.getResources().getLimits().get("memory");
        try {
            return limit != null
                    && annotation(pod, container, "memory")
                            .filter(text -> new Quantity(text.strip())
                                            .getNumericalAmount()
                                            .compareTo(limit.getNumericalAmount())
                                    > 0)
                            .isPresent();
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static boolean isOfJob(Pod pod) {
        for (OwnerReference owner : pod.getMetadata().getOwnerReferences()) {
            if (owner.getKind().equals("Job")) {
                return true;
            }
        }
        return false;
    }

    private static boolean isInit(Pod pod, Container container) {
        return pod.getSpec().getInitContainers().contains(container) && !"Always".equals(container.getRestartPolicy());
    }

    /** Returns the annotation for this container, such as {@code run-for.web}, or else the one for all containers. */
    static Optional<String> annotation(Pod pod, Container container, String name) {
        Map<String, String> annotations =
                Objects.requireNonNullElse(pod.getMetadata().getAnnotations(), Map.of());
        if (annotations.isEmpty()) {
            return Optional.empty();
        }
        @Nullable String containerValue = annotations.get(PREFIX + name + "." + container.getName());
        return Optional.ofNullable(containerValue).or(() -> Optional.ofNullable(annotations.get(PREFIX + name)));
    }

    private static Optional<Duration> time(Pod pod, Container container, String name) {
        return annotation(pod, container, name).map(text -> {
            if (!TIME.matcher(text).matches()) {
                throw new InvalidAnnotationException(
                        "annotation %s%s must be a duration such as 500ms, 5s or 2m, not %s"
                                .formatted(PREFIX, name, text));
            }
            return duration(text);
        });
    }

    /** @param text such as {@code 500ms} */
    static Duration duration(String text) {
        Matcher time = TIME.matcher(text);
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

    private static int exitCode(String text) {
        try {
            int code = Integer.parseInt(text);
            if (code >= 0 && code <= 255) {
                return code;
            }
        } catch (NumberFormatException e) {
            // reported below
        }
        throw new InvalidAnnotationException(
                "annotation %sexit-code must be a number from 0 to 255, not %s".formatted(PREFIX, text));
    }
}
