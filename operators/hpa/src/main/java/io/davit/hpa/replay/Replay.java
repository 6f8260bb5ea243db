package io.davit.hpa.replay;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.crds.autoscaling.Autoscaler;
import io.davit.hpa.autoscaler.AutoscalerSpecs;
import io.davit.hpa.autoscaler.AutoscalerState;
import io.davit.hpa.autoscaler.AutoscalerValidation;
import io.davit.hpa.decision.HpaSettings;
import io.davit.hpa.explanation.AutoscalerDryRun;
import io.davit.hpa.explanation.DecisionDryRun;
import io.davit.hpa.recording.HpaRecording;
import io.davit.hpa.recording.LoadSeries;
import io.davit.hpa.recording.LoadSeries.Point;
import io.davit.operator.cache.Key;
import io.davit.operator.client.ApiResource;
import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Replays a load against an HPA or an Autoscaler, with its current spec and with changes. Does not modify the cluster. */
public final class Replay {

    private static final ApiResource HPA_RESOURCE = ApiResource.of(HorizontalPodAutoscaler.class);

    /** The names of the synthetic loads. */
    public static final Set<String> SYNTHETIC_LOADS = Set.of("steps", "spike", "daily");

    private final ClusterClient api;
    private final HpaSettings settings;
    private final Instant now;

    public Replay(ClusterClient api, HpaSettings settings, Instant now) {
        this.api = api;
        this.settings = settings;
        this.now = now;
    }

    /**
     * Compares the current spec with the changed one.
     *
     * @param load {@code steps}, {@code spike}, {@code daily} or a file; null for the HPA's recorded load
     */
    public ReplayComparison compare(
            HorizontalPodAutoscaler autoscaler, List<SpecChange> changes, @Nullable String load) {
        HorizontalPodAutoscaler changed = changes.isEmpty() ? null : withChanges(autoscaler, changes);
        Map<String, LoadSeries> loads = load == null
                ? recordedLoads(
                        autoscaler,
                        HpaRecording.of(autoscaler, now),
                        ", or start recording with the annotation %s=true".formatted(HpaRecording.RECORD_ANNOTATION))
                : resolveLoads(
                        load, autoscaler.getSpec(), new DecisionDryRun(api, settings, now).podRequests(autoscaler));
        return new ReplayComparison(simulate(autoscaler, loads), changed == null ? null : simulate(changed, loads));
    }

    /** Compares the current spec of an Autoscaler with the changed one. */
    public ReplayComparison compare(Autoscaler autoscaler, List<SpecChange> changes, @Nullable String load) {
        Autoscaler existing = requireValid(autoscaler);
        Autoscaler changed = changes.isEmpty() ? null : requireValid(withChanges(autoscaler, changes));
        Map<String, LoadSeries> loads = load == null
                ? recordedLoads(autoscaler, AutoscalerState.parseRecording(autoscaler.getStatus(), now), "")
                : resolveLoads(
                        load,
                        AutoscalerSpecs.asHpa(existing.getSpec()),
                        new AutoscalerDryRun(api, settings, now).podRequests(autoscaler));
        return new ReplayComparison(
                Simulation.run(existing, settings, loads),
                changed == null ? null : Simulation.run(changed, settings, loads));
    }

    /** Compares the specs of an HPA under a past load. */
    public ReplayComparison compareOnPrometheusLoad(
            HorizontalPodAutoscaler autoscaler, List<SpecChange> changes, PrometheusLoadSource load) {
        HorizontalPodAutoscaler changed = changes.isEmpty() ? null : withChanges(autoscaler, changes);
        Map<String, LoadSeries> loads =
                load.read(autoscaler, new DecisionDryRun(api, settings, now).podRequests(autoscaler));
        return new ReplayComparison(simulate(autoscaler, loads), changed == null ? null : simulate(changed, loads));
    }

    /** Compares the specs of an Autoscaler under a past load. A change may also concern a query. */
    public ReplayComparison compareOnPrometheusLoad(
            Autoscaler autoscaler, List<SpecChange> changes, PrometheusLoadSource load) {
        Autoscaler changed = changes.isEmpty() ? null : requireValid(withChanges(autoscaler, changes));
        return new ReplayComparison(
                simulateOnPrometheusLoad(requireValid(autoscaler), load),
                changed == null ? null : simulateOnPrometheusLoad(changed, load));
    }

    private ReplicaCurve simulateOnPrometheusLoad(Autoscaler autoscaler, PrometheusLoadSource load) {
        return Simulation.run(
                autoscaler,
                settings,
                load.read(autoscaler, new AutoscalerDryRun(api, settings, now).podRequests(autoscaler)));
    }

    private static Autoscaler requireValid(Autoscaler autoscaler) {
        List<String> errors = AutoscalerValidation.validate(autoscaler.getSpec());
        if (!errors.isEmpty()) {
            throw new ReplayException(String.join("; ", errors));
        }
        return autoscaler;
    }

    /** Uses a patch, because an update of a custom resource would conflict with the operator's status updates. */
    private Autoscaler withChanges(Autoscaler autoscaler, List<SpecChange> changes) {
        ObjectNode spec = (ObjectNode) api.toTree(autoscaler).path("spec");
        changes.forEach(change -> change.apply(spec));
        Key key = Key.of(autoscaler);
        return api.send(
                "PATCH",
                ApiResource.of(Autoscaler.class).path(key.namespace(), key.name())
                        + "?dryRun=All&fieldValidation=Strict",
                "application/json-patch+json",
                List.of(Map.of("op", "replace", "path", "/spec", "value", spec)),
                Autoscaler.class);
    }

    private ReplicaCurve simulate(HorizontalPodAutoscaler autoscaler, Map<String, LoadSeries> loads) {
        return Simulation.run(autoscaler.getSpec(), HpaRecording.scalingModeOf(autoscaler), settings, loads);
    }

    /** Applies the changes, with the API server's defaulting and validation. */
    private HorizontalPodAutoscaler withChanges(HorizontalPodAutoscaler autoscaler, List<SpecChange> changes) {
        ObjectNode tree = (ObjectNode) api.toTree(autoscaler);
        changes.forEach(change -> change.apply((ObjectNode) tree.path("spec")));
        ((ObjectNode) tree.path("metadata")).remove(List.of("resourceVersion", "managedFields"));
        Key key = Key.of(autoscaler);
        String path = HPA_RESOURCE.path(key.namespace(), key.name()) + "?dryRun=All&fieldValidation=Strict";
        return api.send("PUT", path, "application/json", tree, HorizontalPodAutoscaler.class);
    }

    private Map<String, LoadSeries> recordedLoads(HasMetadata autoscaler, HpaRecording recording, String advice) {
        Map<String, LoadSeries> loads = new LinkedHashMap<>();
        recording.load().forEach((metric, load) -> {
            if (!load.points().isEmpty()) {
                List<Point> points = new ArrayList<>(load.points());
                points.add(new Point(now, points.getLast().milliValue()));
                loads.put(metric, new LoadSeries(load.milliRequest(), points));
            }
        });
        if (loads.isEmpty()) {
            throw new ReplayException(
                    "%s has no recorded load: specify one with --load steps, spike, daily or FILE.csv%s"
                            .formatted(Key.of(autoscaler), advice));
        }
        return loads;
    }

    private Map<String, LoadSeries> resolveLoads(
            String load, HorizontalPodAutoscalerSpec spec, Map<String, Long> requests) {
        if (SYNTHETIC_LOADS.contains(load)) {
            return SyntheticLoads.generate(load, spec, requests);
        }
        try {
            return LoadCsvParser.read(
                    Files.readAllBytes(Path.of(load)),
                    spec.getMetrics().stream().map(LoadSeries::metricId).toList(),
                    requests);
        } catch (IOException e) {
            throw new ReplayException("unknown load \"" + load + "\": use steps, spike, daily or a CSV file");
        }
    }
}
