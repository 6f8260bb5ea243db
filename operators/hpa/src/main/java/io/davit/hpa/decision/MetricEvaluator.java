package io.davit.hpa.decision;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.autoscaling.v2.ExternalMetricSource;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricSpec;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricStatus;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricStatusBuilder;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricTarget;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricValueStatus;
import io.fabric8.kubernetes.api.model.autoscaling.v2.ObjectMetricSource;
import io.fabric8.kubernetes.api.model.autoscaling.v2.PodsMetricSource;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Evaluates each metric of an HPA independently. */
final class MetricEvaluator {

    private static final String NO_TARGET_MESSAGE = "neither a value target nor an average value target was set";

    private final Workload workload;
    private final Metrics metrics;
    private final HpaSettings settings;
    private final ReplicaCalculator calculator;
    private final ScalingMode mode;
    private final Instant now;

    MetricEvaluator(
            Workload workload,
            Metrics metrics,
            Tolerances tolerances,
            HpaSettings settings,
            ScalingMode mode,
            Instant now) {
        this.workload = workload;
        this.metrics = metrics;
        this.settings = settings;
        this.calculator = new ReplicaCalculator(tolerances);
        this.mode = mode;
        this.now = now;
    }

    MetricResult evaluate(MetricSpec spec) {
        try {
            return switch (String.valueOf(spec.getType())) {
                case "Resource" -> evaluateResource(spec);
                case "ContainerResource" -> evaluateContainerResource(spec);
                case "Pods" -> evaluatePods(spec, spec.getPods());
                case "Object" -> evaluateObject(spec, spec.getObject());
                case "External" -> evaluateExternal(spec, spec.getExternal());
                default ->
                    throw new MetricEvaluationException(
                            "InvalidMetricSourceType",
                            "unknown metric source type \"" + spec.getType() + "\"",
                            "invalid metric source");
            };
        } catch (MetricEvaluationException problem) {
            return new MetricResult.Failed(spec, problem);
        }
    }

    private MetricResult evaluateResource(MetricSpec spec) throws MetricEvaluationException {
        return evaluateResource(
                spec,
                spec.getResource().getName(),
                null,
                spec.getResource().getTarget(),
                "FailedGetResourceMetric",
                "resource");
    }

    private MetricResult evaluateContainerResource(MetricSpec spec) throws MetricEvaluationException {
        return evaluateResource(
                spec,
                spec.getContainerResource().getName(),
                spec.getContainerResource().getContainer(),
                spec.getContainerResource().getTarget(),
                "FailedGetContainerResourceMetric",
                "container");
    }

    private MetricResult evaluateResource(
            MetricSpec spec,
            String resource,
            @Nullable String container,
            MetricTarget target,
            String reason,
            String description)
            throws MetricEvaluationException {
        boolean isUtilizationTarget = target.getAverageValue() == null;
        String summary = "failed to get " + resource + " " + description + " metric value";
        if (isUtilizationTarget && target.getAverageUtilization() == null) {
            throw new MetricEvaluationException(
                    reason,
                    "invalid resource metric source: neither an average utilization target nor an average value (usage) target was set",
                    summary);
        }
        String name = resource
                + (container != null && isUtilizationTarget ? " container resource" : " resource")
                + (isUtilizationTarget ? " utilization (percentage of request)" : "");
        try {
            Map<String, Sample> samples = getOrFail(
                    () -> metrics.resourceMetric(workload.namespace(), workload.selector(), resource, container),
                    "unable to get metrics for resource " + resource);
            PodGroups groups = groupPods(samples, resource);
            Map<String, Long> requests =
                    isUtilizationTarget ? PodRequests.calculate(workload.pods(), resource, container) : Map.of();
            Proposal proposal = proposeForPods(
                    groups,
                    samples,
                    isUtilizationTarget
                            ? ReplicaCalculator.utilizationTarget(requests, target.getAverageUtilization())
                            : ReplicaCalculator.averageValueTarget(Sample.toMilli(target.getAverageValue())));
            return new MetricResult.Proposed(
                    spec,
                    name,
                    proposal,
                    resourceMetricStatus(resource, container, proposal),
                    groups.classifications(),
                    samples,
                    requests,
                    null);
        } catch (Metrics.MissingException e) {
            throw new MetricEvaluationException(
                    reason,
                    "failed to get " + resource + (isUtilizationTarget ? " utilization: " : " usage: ")
                            + e.getMessage(),
                    summary);
        }
    }

    private Proposal proposeForPods(PodGroups groups, Map<String, Sample> samples, ReplicaCalculator.UsageTarget usage)
            throws Metrics.MissingException {
        return rejectScaleDownIfIncomplete(
                mode == ScalingMode.SAFE
                        ? calculator.proposeForWarmedUpPods(workload.specReplicas(), groups, samples, usage)
                        : calculator.proposeForPods(workload.specReplicas(), groups, samples, usage),
                samples.values());
    }

    /** Incomplete data is a lower bound of the load: it justifies a scale-up, but never a scale-down. */
    private Proposal rejectScaleDownIfIncomplete(Proposal proposal, Collection<Sample> samples)
            throws Metrics.MissingException {
        Optional<String> gap = Sample.firstIncompleteReason(samples);
        if (gap.isPresent() && proposal.replicas() < workload.specReplicas()) {
            throw new Metrics.MissingException("not scaling down on incomplete data: " + gap.get());
        }
        return proposal;
    }

    private PodGroups groupPods(Map<String, Sample> samples, String resource) throws Metrics.MissingException {
        if (workload.pods().isEmpty()) {
            throw new Metrics.MissingException("no pods returned by selector while calculating replica count");
        }
        return mode == ScalingMode.SAFE
                ? PodGroups.forSafeMode(workload.pods(), samples)
                : PodGroups.of(workload.pods(), samples, resource, settings, now);
    }

    private static MetricStatus resourceMetricStatus(String resource, @Nullable String container, Proposal proposal) {
        MetricValueStatus current =
                new MetricValueStatus(proposal.utilization(), toQuantity(proposal.milliValue()), null);
        return container == null
                ? new MetricStatusBuilder()
                        .withType("Resource")
                        .withNewResource()
                        .withName(resource)
                        .withCurrent(current)
                        .endResource()
                        .build()
                : new MetricStatusBuilder()
                        .withType("ContainerResource")
                        .withNewContainerResource()
                        .withName(resource)
                        .withContainer(container)
                        .withCurrent(current)
                        .endContainerResource()
                        .build();
    }

    private MetricResult evaluatePods(MetricSpec spec, PodsMetricSource source) throws MetricEvaluationException {
        String name = source.getMetric().getName();
        try {
            Map<String, Sample> samples = getOrFail(
                    () -> metrics.podsMetric(workload.namespace(), workload.selector(), source.getMetric()),
                    "unable to get metric " + name);
            PodGroups groups = groupPods(samples, "");
            Proposal proposal = proposeForPods(
                    groups,
                    samples,
                    ReplicaCalculator.averageValueTarget(
                            Sample.toMilli(source.getTarget().getAverageValue())));
            MetricStatus status = new MetricStatusBuilder()
                    .withType("Pods")
                    .withNewPods()
                    .withMetric(source.getMetric())
                    .withCurrent(new MetricValueStatus(null, toQuantity(proposal.milliValue()), null))
                    .endPods()
                    .build();
            return new MetricResult.Proposed(
                    spec, "pods metric " + name, proposal, status, groups.classifications(), samples, Map.of(), null);
        } catch (Metrics.MissingException e) {
            throw new MetricEvaluationException(
                    "FailedGetPodsMetric", String.valueOf(e.getMessage()), "failed to get pods metric value");
        }
    }

    private MetricResult evaluateObject(MetricSpec spec, ObjectMetricSource source) throws MetricEvaluationException {
        MetricTarget target = source.getTarget();
        String name = source.getDescribedObject().getKind() + " metric "
                + source.getMetric().getName();
        try {
            Sample sample = getOrFail(
                    () -> metrics.objectMetric(workload.namespace(), source.getDescribedObject(), source.getMetric()),
                    "unable to get metric " + source.getMetric().getName());
            Proposal proposal = rejectScaleDownIfIncomplete(
                    proposeForValue(target, sample, "invalid object metric source: " + NO_TARGET_MESSAGE),
                    List.of(sample));
            MetricStatus status = new MetricStatusBuilder()
                    .withType("Object")
                    .withNewObject()
                    .withDescribedObject(source.getDescribedObject())
                    .withMetric(source.getMetric())
                    .withCurrent(currentValue(target, proposal))
                    .endObject()
                    .build();
            return new MetricResult.Proposed(spec, name, proposal, status, Map.of(), Map.of(), Map.of(), sample);
        } catch (Metrics.MissingException e) {
            throw new MetricEvaluationException(
                    "FailedGetObjectMetric",
                    "failed to get object metric value: " + e.getMessage(),
                    "failed to get object metric value");
        }
    }

    private MetricResult evaluateExternal(MetricSpec spec, ExternalMetricSource source)
            throws MetricEvaluationException {
        String name = source.getMetric().getName();
        MetricTarget target = source.getTarget();
        String selector = formatSelector(source.getMetric().getSelector());
        try {
            List<Sample> samples = getOrFail(
                    () -> metrics.externalMetric(workload.namespace(), source.getMetric()),
                    "unable to get external metric " + workload.namespace() + "/" + name + "/" + selector);
            long used = samples.stream().mapToLong(Sample::milliValue).reduce(0, ReplicaCalculator::saturatedAdd);
            Sample total = samples.size() == 1
                    ? samples.getFirst()
                    : new Sample(
                            used,
                            now,
                            Duration.ZERO,
                            Sample.firstIncompleteReason(samples).orElse(null));
            Proposal proposal = rejectScaleDownIfIncomplete(
                    proposeForValue(target, total, "invalid external metric source: " + NO_TARGET_MESSAGE), samples);
            MetricStatus status = new MetricStatusBuilder()
                    .withType("External")
                    .withNewExternal()
                    .withMetric(source.getMetric())
                    .withCurrent(currentValue(target, proposal))
                    .endExternal()
                    .build();
            return new MetricResult.Proposed(
                    spec,
                    "external metric " + name + "(" + selector + ")",
                    proposal,
                    status,
                    Map.of(),
                    Map.of(),
                    Map.of(),
                    total);
        } catch (Metrics.MissingException e) {
            throw new MetricEvaluationException(
                    "FailedGetExternalMetric",
                    String.valueOf(e.getMessage()),
                    "failed to get " + name + " external metric value");
        }
    }

    /**
     * Evaluates an object or external metric against a total or per-replica target. Safe mode divides by the desired
     * replicas rather than by the pods, whose number fluctuates during a rollout.
     */
    private Proposal proposeForValue(MetricTarget target, Sample used, String invalid) throws Metrics.MissingException {
        int current = workload.specReplicas();
        if (target.getAverageValue() != null) {
            int replicas = mode == ScalingMode.SAFE ? current : workload.statusReplicas();
            return propose(
                    used,
                    target.getAverageValue(),
                    (value, goal) -> calculator.proposeForAverageValue(replicas, value, goal));
        }
        if (target.getValue() != null) {
            int ready = current == 0 ? 0 : ReplicaCalculator.countReady(workload.pods());
            if (mode == ScalingMode.SAFE) {
                int warmedUp = workload.warmedUpPodCount(now);
                return propose(
                        used,
                        target.getValue(),
                        (value, goal) -> calculator.proposeForValueInSafeMode(current, ready, warmedUp, value, goal));
            }
            return propose(
                    used, target.getValue(), (value, goal) -> calculator.proposeForValue(current, ready, value, goal));
        }
        throw new Metrics.MissingException(invalid);
    }

    /** Calculates in nano-units if the sample is exact and milli-units would distort the target. */
    private static Proposal propose(Sample used, Quantity target, BiFunction<Long, Long, Proposal> calculation) {
        Proposal proposal = calculation.apply(used.milliValue(), Sample.toMilli(target));
        if (used.exactValue() != null
                && target.getNumericalAmount().stripTrailingZeros().scale() > 3) {
            proposal = calculation
                    .apply(toNano(used.value()), toNano(target.getNumericalAmount()))
                    .withMilliValue(proposal.milliValue());
        }
        return used.maxReplicas() == null ? proposal : proposal.cappedAt(used.maxReplicas());
    }

    private static long toNano(BigDecimal value) {
        return (long) Math.ceil(value.movePointRight(9).doubleValue());
    }

    private static MetricValueStatus currentValue(MetricTarget target, Proposal proposal) {
        Quantity measured = toQuantity(proposal.milliValue());
        return target.getAverageValue() != null
                ? new MetricValueStatus(null, measured, null)
                : new MetricValueStatus(null, null, measured);
    }

    private static String formatSelector(@Nullable LabelSelector selector) {
        return selector == null ? "nil" : "&LabelSelector{MatchLabels:" + selector.getMatchLabels() + "}";
    }

    /** Returns a quantity that uses milli-units only if necessary. */
    static Quantity toQuantity(long milli) {
        return milli % 1000 == 0
                ? new Quantity(Long.toString(milli / 1000))
                : new Quantity(BigDecimal.valueOf(milli).toPlainString(), "m");
    }

    private interface MetricSupplier<T> {
        T get() throws Metrics.MissingException;
    }

    private static <T> T getOrFail(MetricSupplier<T> source, String failed) throws Metrics.MissingException {
        try {
            return source.get();
        } catch (Metrics.MissingException e) {
            throw new Metrics.MissingException(failed + ": " + e.getMessage());
        }
    }
}
