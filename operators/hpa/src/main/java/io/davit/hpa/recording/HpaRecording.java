package io.davit.hpa.recording;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.davit.hpa.decision.DesiredReplicas;
import io.davit.hpa.decision.MetricResult;
import io.davit.hpa.decision.ScalingHistory;
import io.davit.hpa.decision.ScalingHistory.Recommendation;
import io.davit.hpa.decision.ScalingHistory.ScaleEvent;
import io.davit.hpa.decision.ScalingMode;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The history of an HPA, optionally persisted in an annotation of a few kilobytes at most. It is only ever written
 * together with the status.
 *
 * <p>An annotation needs no further object, permission or cleanup, and {@code davit hpa explain} can read it.
 *
 * @param load the load by {@linkplain LoadSeries#metricId metric}
 */
public record HpaRecording(ScalingHistory history, Map<String, LoadSeries> load) {

    /**
     * If {@code "true"}, enables safe mode, in which neither a rollout nor a missing metric causes scaling. Implies
     * recording.
     */
    public static final String SAFE_MODE_ANNOTATION = "hpa.davit.io/safe";

    /** If {@code "true"}, the history is recorded. */
    public static final String RECORD_ANNOTATION = "hpa.davit.io/record";

    /** The annotation that holds the history. */
    public static final String HISTORY_ANNOTATION = "hpa.davit.io/history";

    public static final HpaRecording NONE = new HpaRecording(ScalingHistory.NONE, Map.of());

    private static final ObjectMapper OBJECT_MAPPER = new ObjectMapper();

    public HpaRecording {
        load = Map.copyOf(load);
    }

    /**
     * The serialized form: pairs of epoch seconds and a value.
     *
     * @param asked the recommendations; the last has the time 0, because it held until the recording ended
     */
    private record SerializedRecording(List<long[]> asked, List<long[]> changed, Map<String, SerializedLoad> load) {}

    private record SerializedLoad(long request, List<long[]> points) {}

    public static ScalingMode scalingModeOf(HorizontalPodAutoscaler autoscaler) {
        return isAnnotationTrue(autoscaler, SAFE_MODE_ANNOTATION) ? ScalingMode.SAFE : ScalingMode.STANDARD;
    }

    /** Returns whether recording is enabled for the HPA. */
    public static boolean isEnabled(HorizontalPodAutoscaler autoscaler) {
        return isAnnotationTrue(autoscaler, SAFE_MODE_ANNOTATION) || isAnnotationTrue(autoscaler, RECORD_ANNOTATION);
    }

    private static boolean isAnnotationTrue(HorizontalPodAutoscaler autoscaler, String name) {
        return "true".equals(annotations(autoscaler).get(name));
    }

    private static Map<String, String> annotations(HorizontalPodAutoscaler autoscaler) {
        return Objects.requireNonNullElse(autoscaler.getMetadata().getAnnotations(), Map.of());
    }

    /** Reads the HPA's recording; empty if it cannot be parsed. */
    public static HpaRecording of(HorizontalPodAutoscaler autoscaler, Instant now) {
        return isEnabled(autoscaler) ? parse(annotations(autoscaler).get(HISTORY_ANNOTATION), now) : NONE;
    }

    /** Parses the result of {@link #serialize}; empty if that is not possible. */
    public static HpaRecording parse(@Nullable String text, Instant now) {
        if (text == null) {
            return NONE;
        }
        try {
            SerializedRecording written = OBJECT_MAPPER.readValue(text, SerializedRecording.class);
            Map<String, LoadSeries> load = new HashMap<>();
            written.load()
                    .forEach((metric, each) -> load.put(
                            metric,
                            new LoadSeries(
                                    each.request(),
                                    each.points().stream()
                                            .map(pair -> new LoadSeries.Point(Instant.ofEpochSecond(pair[0]), pair[1]))
                                            .toList())));
            return new HpaRecording(
                    new ScalingHistory(
                            written.asked().stream()
                                    .map(pair -> new Recommendation(
                                            pair[0] == 0 ? now : Instant.ofEpochSecond(pair[0]), (int) pair[1]))
                                    .toList(),
                            written.changed().stream()
                                    .map(pair -> new ScaleEvent(Instant.ofEpochSecond(pair[0]), (int) pair[1]))
                                    .toList()),
                    load);
        } catch (JsonProcessingException
                | NullPointerException
                | ArrayIndexOutOfBoundsException
                | DateTimeException e) {
            return NONE;
        }
    }

    /** Parses only the scaling history, which precedes the much longer load. */
    public static ScalingHistory parseHistory(@Nullable String text, Instant now) {
        int load = text == null ? -1 : text.indexOf(",\"load\":");
        return parse(text == null || load < 0 ? text : text.substring(0, load) + ",\"load\":{}}", now)
                .history();
    }

    /** Returns a copy with the decision added. */
    public HpaRecording withDecision(DesiredReplicas decision, Instant now) {
        Map<String, LoadSeries> all = new HashMap<>();
        for (MetricResult metricResult : decision.metricResults()) {
            String id = LoadSeries.metricId(metricResult.spec());
            LoadSeries before = load.getOrDefault(id, LoadSeries.NONE);
            all.put(
                    id,
                    metricResult instanceof MetricResult.Proposed proposed
                            ? before.append(proposed, decision.currentReplicas(), now)
                            : before);
        }
        return new HpaRecording(decision.history(), decision.metricResults().isEmpty() ? load : all);
    }

    public HpaRecording withHistory(ScalingHistory changed) {
        return new HpaRecording(changed, load);
    }

    /** Returns the value of the annotation. */
    public String serialize() {
        List<long[]> recommendations = new ArrayList<>();
        history.recommendations()
                .forEach(
                        each -> recommendations.add(new long[] {each.timestamp().getEpochSecond(), each.replicas()}));
        if (!recommendations.isEmpty()) {
            recommendations.getLast()[0] = 0;
        }
        Map<String, SerializedLoad> loads = new TreeMap<>();
        load.forEach((metric, each) -> loads.put(
                metric,
                new SerializedLoad(
                        each.milliRequest(),
                        each.points().stream()
                                .map(point -> new long[] {point.timestamp().getEpochSecond(), point.milliValue()})
                                .toList())));
        try {
            return OBJECT_MAPPER.writeValueAsString(new SerializedRecording(
                    recommendations,
                    history.scaleEvents().stream()
                            .map(each -> new long[] {each.timestamp().getEpochSecond(), each.replicaDelta()})
                            .toList(),
                    loads));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }
}
