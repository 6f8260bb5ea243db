package io.davit.kubelet.simulation;

import io.davit.kubelet.access.ContainerInstance;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Probe;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The timestamped log of a simulated container: the lines of its pod's {@code simulated.davit.io/log} annotation, or
 * else typical server output, with a startup message and a line per probe.
 */
final class SimulatedLog {

    static final Comparator<Line> BY_TIME = Comparator.comparing(Line::time);

    private static final String LOG_ANNOTATION = "log";
    private static final Pattern TIMED_LINE_PATTERN = Pattern.compile("(after|every) (\\d{1,9}(?:ms|s|m|h)): ?(.*)");

    private final ContainerInstance containerInstance;
    private final List<ScheduledLine> scheduledLines;

    private SimulatedLog(ContainerInstance containerInstance, List<ScheduledLine> scheduledLines) {
        this.containerInstance = containerInstance;
        this.scheduledLines = scheduledLines;
    }

    /** A log line with its timestamp. */
    record Line(Instant time, String text) {}

    /**
     * A line that is printed once or periodically.
     *
     * @param initialDelay the delay after the container's start
     * @param period zero to print it once
     */
    private record ScheduledLine(Duration initialDelay, Duration period, String text) {

        /** Returns the lines after {@code from}, up to {@code to}. */
        Stream<Line> linesBetween(Instant start, Instant from, Instant to) {
            Instant begin = start.plus(initialDelay);
            if (period.isZero()) {
                return begin.isAfter(from) && !begin.isAfter(to) ? Stream.of(new Line(begin, text)) : Stream.empty();
            }
            long step = period.toMillis();
            long next = from.isBefore(begin) ? 0 : Duration.between(begin, from).toMillis() / step + 1;
            long last = to.isBefore(begin) ? -1 : Duration.between(begin, to).toMillis() / step;
            return LongStream.rangeClosed(next, last).mapToObj(i -> new Line(begin.plusMillis(i * step), text));
        }
    }

    /** Returns whether the pod specifies its container's log. */
    static boolean hasCustomLog(ContainerInstance instance) {
        return ContainerBehavior.findAnnotation(instance.pod(), instance.container(), LOG_ANNOTATION)
                .isPresent();
    }

    static SimulatedLog of(ContainerInstance instance) {
        Optional<String> written =
                ContainerBehavior.findAnnotation(instance.pod(), instance.container(), LOG_ANNOTATION);
        return new SimulatedLog(
                instance,
                written.map(text -> text.strip()
                                .lines()
                                .map(SimulatedLog::parseScheduledLine)
                                .toList())
                        .orElseGet(() -> defaultServerLines(instance.container())));
    }

    private static ScheduledLine parseScheduledLine(String line) {
        Matcher timed = TIMED_LINE_PATTERN.matcher(line);
        if (!timed.matches()) {
            return new ScheduledLine(Duration.ZERO, Duration.ZERO, line);
        }
        Duration time = ContainerBehavior.parseDuration(timed.group(2));
        return new ScheduledLine(time, timed.group(1).equals("every") ? time : Duration.ZERO, timed.group(3));
    }

    private static List<ScheduledLine> defaultServerLines(Container container) {
        List<ScheduledLine> all = new ArrayList<>();
        List<String> words = new ArrayList<>(container.getCommand());
        words.addAll(container.getArgs());
        String process = words.isEmpty() ? container.getImage() : String.join(" ", words);
        all.add(new ScheduledLine(Duration.ZERO, Duration.ZERO, "started " + process));
        container
                .getPorts()
                .forEach(port -> all.add(new ScheduledLine(
                        Duration.ZERO, Duration.ZERO, "listening on port " + port.getContainerPort())));
        Stream.of(container.getStartupProbe(), container.getReadinessProbe(), container.getLivenessProbe())
                .forEach(probe -> probeAccessLine(probe).ifPresent(all::add));
        return all;
    }

    private static Optional<ScheduledLine> probeAccessLine(@Nullable Probe probe) {
        if (probe == null || probe.getHttpGet() == null) {
            return Optional.empty();
        }
        String path = Objects.requireNonNullElse(probe.getHttpGet().getPath(), "/");
        Duration first = Duration.ofSeconds(Objects.requireNonNullElse(probe.getInitialDelaySeconds(), 0));
        Duration period = Duration.ofSeconds(Math.max(1, Objects.requireNonNullElse(probe.getPeriodSeconds(), 10)));
        return Optional.of(new ScheduledLine(first, period, "GET " + path + " 200 kube-probe"));
    }

    /** Returns the lines after {@code from}, up to {@code to}. */
    List<Line> linesBetween(Instant from, Instant to) {
        return scheduledLines.stream()
                .flatMap(series -> series.linesBetween(containerInstance.startedAt(), from, to))
                .sorted(BY_TIME)
                .toList();
    }
}
