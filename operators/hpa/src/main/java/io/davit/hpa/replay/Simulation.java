package io.davit.hpa.replay;

import io.davit.crds.autoscaling.Autoscaler;
import io.davit.crds.autoscaling.Autoscaler.TriggerStatus;
import io.davit.hpa.autoscaler.AutoscalerSpecs;
import io.davit.hpa.decision.HpaSettings;
import io.davit.hpa.decision.Metrics;
import io.davit.hpa.decision.Metrics.MissingException;
import io.davit.hpa.decision.Sample;
import io.davit.hpa.decision.ScalingMode;
import io.davit.hpa.decision.Workload;
import io.davit.hpa.recording.LoadSeries;
import io.davit.hpa.recording.LoadSeries.Point;
import io.davit.hpa.replay.ReplicaCurve.CurvePoint;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.autoscaling.v2.CrossVersionObjectReference;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerSpec;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricIdentifier;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricSpec;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Simulates an autoscaler and its workload with the real scaling algorithm. Pods share the load evenly and become ready 30
 * seconds after creation.
 */
final class Simulation {

    static final Duration SYNC_PERIOD = Duration.ofSeconds(15);

    /** The value of a load while its metric fails. */
    static final long UNAVAILABLE_LOAD = -1;

    private static final Duration POD_STARTUP_TIME = Duration.ofSeconds(30);

    private final HorizontalPodAutoscalerSpec spec;
    private final Scaler scaler;
    private final Map<String, LoadSeries> loads;
    private final Map<String, Long> replicaCapacityByMetric;
    private final List<Replica> replicas = new ArrayList<>();
    private final Map<String, Integer> maxReplicasByMetric = new HashMap<>();
    private int createdPodCount;

    private Simulation(HorizontalPodAutoscalerSpec spec, Scaler scaler, Map<String, LoadSeries> loads) {
        this.spec = spec;
        this.scaler = scaler;
        this.loads = loads;
        Map<String, Long> requests = new HashMap<>();
        loads.forEach((metric, load) -> requests.put(metric, load.milliRequest()));
        this.replicaCapacityByMetric = ReplicaCapacity.byMetric(spec, requests);
    }

    /** A simulated pod, in its starting and ready states. */
    private record Replica(String name, Instant readyAt, Pod startingPod, Pod runningPod) {

        Pod pod(Instant now) {
            return isReady(now) ? runningPod : startingPod;
        }

        boolean isReady(Instant now) {
            return !now.isBefore(readyAt);
        }
    }

    /** Runs the simulation with the given load per {@linkplain LoadSeries#metricId metric}. */
    static ReplicaCurve run(
            HorizontalPodAutoscalerSpec spec, ScalingMode mode, HpaSettings settings, Map<String, LoadSeries> loads) {
        return new Simulation(spec, Scaler.of(spec, mode, settings), loads).run();
    }

    static ReplicaCurve run(Autoscaler autoscaler, HpaSettings settings, Map<String, LoadSeries> loads) {
        Autoscaler.Spec spec = autoscaler.getSpec();
        Simulation simulation = new Simulation(AutoscalerSpecs.asHpa(spec), Scaler.of(spec, settings), loads);
        for (TriggerStatus trigger : Optional.ofNullable(autoscaler.getStatus())
                .map(Autoscaler.Status::triggers)
                .orElse(List.of())) {
            boolean isCapped = AutoscalerSpecs.triggers(spec).stream()
                    .anyMatch(each -> each.name().equals(trigger.name())
                            && each.kafka() != null
                            && !each.kafka().allowIdleConsumers());
            if (isCapped && trigger.maxReplicas() != null) {
                simulation.maxReplicasByMetric.put("External/" + trigger.name(), trigger.maxReplicas());
            }
        }
        return simulation.run();
    }

    private ReplicaCurve run() {
        List<Instant> times = loads.values().stream()
                .map(LoadSeries::points)
                .flatMap(Collection::stream)
                .map(Point::timestamp)
                .sorted()
                .toList();
        if (times.isEmpty()) {
            throw new ReplayException("the load is empty");
        }
        Instant start = times.getFirst();
        Instant end = times.getLast().plus(SYNC_PERIOD);
        int min = Objects.requireNonNullElse(spec.getMinReplicas(), 1);
        int first = Math.clamp((int) Math.ceil(requiredReplicas(start)), min, spec.getMaxReplicas());
        resize(first, start.minus(Duration.ofHours(1)));
        List<CurvePoint> curvePoints = new ArrayList<>();
        for (Instant now = start; now.isBefore(end); now = now.plus(SYNC_PERIOD)) {
            int ready = countReadyReplicas(now);
            resize(decide(now), now);
            curvePoints.add(new CurvePoint(now, requiredReplicas(now), ready, replicas.size()));
        }
        return new ReplicaCurve(curvePoints);
    }

    private int decide(Instant now) {
        int current = replicas.size();
        Workload workload = new Workload(
                "",
                current,
                current,
                new LabelSelector(),
                replicas.stream().map(each -> each.pod(now)).toList());
        return scaler.scale(workload, new SimulatedMetrics(now), now);
    }

    private int countReadyReplicas(Instant now) {
        return (int) replicas.stream().filter(each -> each.isReady(now)).count();
    }

    /** Returns the number of replicas needed to meet the target of the most demanding metric. */
    private double requiredReplicas(Instant now) {
        return replicaCapacityByMetric.entrySet().stream()
                .mapToDouble(each -> Math.max(0, totalLoad(each.getKey(), now)) / (double) each.getValue())
                .max()
                .orElse(0);
    }

    private long totalLoad(String metric, Instant now) {
        List<Point> points = loads.getOrDefault(metric, LoadSeries.NONE).points();
        int low = 0;
        int high = points.size();
        while (low < high) {
            int middle = (low + high) / 2;
            if (points.get(middle).timestamp().isAfter(now)) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return points.isEmpty() ? 0 : points.get(Math.max(0, low - 1)).milliValue();
    }

    /** Scales the workload, removing the newest pods first. */
    private void resize(int desired, Instant now) {
        while (replicas.size() > desired) {
            replicas.removeLast();
        }
        while (replicas.size() < desired) {
            replicas.add(newReplica(now));
        }
    }

    private Replica newReplica(Instant now) {
        String name = "pod-" + createdPodCount++;
        Instant ready = now.plus(POD_STARTUP_TIME);
        return new Replica(name, ready, buildPod(name, now, now, false), buildPod(name, now, ready, true));
    }

    private Pod buildPod(String name, Instant started, Instant changed, boolean ready) {
        Map<String, Quantity> requests = new HashMap<>();
        PodBuilder pod = new PodBuilder().withNewMetadata().withName(name).endMetadata();
        pod.withNewSpec().endSpec();
        for (MetricSpec metric : spec.getMetrics()) {
            Quantity request = new Quantity(BigDecimal.valueOf(
                            loads.getOrDefault(LoadSeries.metricId(metric), LoadSeries.NONE)
                                    .milliRequest(),
                            3)
                    .toPlainString());
            if (metric.getResource() != null) {
                requests.put(metric.getResource().getName(), request);
            } else if (metric.getContainerResource() != null) {
                pod.editSpec()
                        .addNewContainer()
                        .withName(metric.getContainerResource().getContainer())
                        .withNewResources()
                        .addToRequests(metric.getContainerResource().getName(), request)
                        .endResources()
                        .endContainer()
                        .endSpec();
            }
        }
        return pod.editSpec()
                .withNewResources()
                .withRequests(requests)
                .endResources()
                .endSpec()
                .withNewStatus()
                .withPhase("Running")
                .withStartTime(started.toString())
                .withConditions(new PodConditionBuilder()
                        .withType("Ready")
                        .withStatus(ready ? "True" : "False")
                        .withLastTransitionTime(changed.toString())
                        .build())
                .endStatus()
                .build();
    }

    /** The metrics at one instant, with the load divided among the ready pods. */
    private final class SimulatedMetrics implements Metrics {

        private final Instant now;

        SimulatedMetrics(Instant now) {
            this.now = now;
        }

        @Override
        public Map<String, Sample> resourceMetric(
                String namespace, LabelSelector pods, String resource, @Nullable String container)
                throws MissingException {
            return podSamples(
                    container == null ? "Resource/" + resource : "ContainerResource/" + container + "/" + resource);
        }

        @Override
        public Map<String, Sample> podsMetric(String namespace, LabelSelector pods, MetricIdentifier metric)
                throws MissingException {
            return podSamples("Pods/" + metric.getName());
        }

        private Map<String, Sample> podSamples(String metric) throws MissingException {
            long total = requireAvailable(metric);
            int ready = countReadyReplicas(now);
            Map<String, Sample> samples = new HashMap<>();
            replicas.forEach(each -> samples.put(each.name(), sample(each.isReady(now) ? total / ready : 0)));
            return samples;
        }

        @Override
        public Sample objectMetric(String namespace, CrossVersionObjectReference object, MetricIdentifier metric)
                throws MissingException {
            return totalSample("Object/" + metric.getName());
        }

        @Override
        public List<Sample> externalMetric(String namespace, MetricIdentifier metric) throws MissingException {
            return List.of(totalSample("External/" + metric.getName()));
        }

        private Sample totalSample(String metric) throws MissingException {
            boolean isTotalValue = spec.getMetrics().stream()
                    .anyMatch(each -> LoadSeries.metricId(each).equals(metric) && ReplicaCapacity.hasValueTarget(each));
            long milli =
                    Math.ceilDiv(requireAvailable(metric), isTotalValue ? Math.max(1, countReadyReplicas(now)) : 1);
            return new Sample(milli, now, SYNC_PERIOD, null, null, maxReplicasByMetric.get(metric));
        }

        private long requireAvailable(String metric) throws MissingException {
            long total = totalLoad(metric, now);
            if (total == UNAVAILABLE_LOAD) {
                throw new MissingException("the load has no value");
            }
            return total;
        }

        private Sample sample(long milli) {
            return new Sample(milli, now, SYNC_PERIOD);
        }
    }
}
