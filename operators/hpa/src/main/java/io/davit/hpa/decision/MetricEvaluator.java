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

    private static final String NO_TARGET = "neither a value target nor an average value target was set";

    private final Workload workload;
    private final Metrics metrics;
    private final HpaSettings settings;
    private final ReplicaCalculator math;
    private final Mode mode;
    private final Instant now;

    MetricEvaluator(
            Workload workload, Metrics metrics, Tolerances tolerances, HpaSettings settings, Mode mode, Instant now) {
        this.workload = workload;
        this.metrics = metrics;
        this.settings = settings;
        this.math = new ReplicaCalculator(tolerances);
        this.mode = mode;
        this.now = now;
    }

    MetricResult evaluate(MetricSpec spec) {
        try {
            return switch (String.valueOf(spec.getType())) {
                case "Resource" -> resource(spec);
                case "ContainerResource" -> containerResource(spec);
                case "Pods" -> pods(spec, spec.getPods());
                case "Object" -> object(spec, spec.getObject());
                case "External" -> external(spec, spec.getExternal());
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

    private MetricResult resource(MetricSpec spec) throws MetricEvaluationException {
        return resource(
                spec,
                spec.getResource().getName(),
                null,
                spec.getResource().getTarget(),
                "FailedGetResourceMetric",
                "resource");
    }

    private MetricResult containerResource(MetricSpec spec) throws MetricEvaluationException {
        return resource(
                spec,
                spec.getContainerResource().getName(),
                spec.getContainerResource().getContainer(),
                spec.getContainerResource().getTarget(),
                "FailedGetContainerResourceMetric",
                "container");
    }

    private MetricResult resource(
            MetricSpec spec,
            String resource,
            @Nullable String container,
            MetricTarget target,
            String reason,
            String description)
            throws MetricEvaluationException {
        boolean ofRequests = target.getAverageValue() == null;
        String summary = "failed to get " + resource + " " + description + " metric value";
        if (ofRequests && target.getAverageUtilization() == null) {
            throw new MetricEvaluationException(
                    reason,
                    "invalid resource metric source: neither an average utilization target nor an average value (usage) target was set",
                    summary);
        }
        String name = resource
                + (container != null && ofRequests ? " container resource" : " resource")
                + (ofRequests ? " utilization (percentage of request)" : "");
        try {
            Map<String, Sample> samples = orFail(
                    () -> metrics.resource(workload.namespace(), workload.selector(), resource, container),
                    "unable to get metrics for resource " + resource);
            PodGroups groups = groups(samples, resource);
            Map<String, Long> requests = ofRequests ? PodRequests.of(workload.pods(), resource, container) : Map.of();
            Proposal proposal = ofPods(
                    groups,
                    samples,
                    ofRequests
                            ? ReplicaCalculator.utilization(requests, target.getAverageUtilization())
                            : ReplicaCalculator.average(Sample.milli(target.getAverageValue())));
            return new MetricResult.Proposed(
                    spec,
                    name,
                    proposal,
                    status(resource, container, proposal),
                    groups.standings(),
                    samples,
                    requests,
                    null);
        } catch (Metrics.MissingException e) {
            throw new MetricEvaluationException(
                    reason,
                    "failed to get " + resource + (ofRequests ? " utilization: " : " usage: ") + e.getMessage(),
                    summary);
        }
    }

    private Proposal ofPods(PodGroups groups, Map<String, Sample> samples, ReplicaCalculator.Usage usage)
            throws Metrics.MissingException {
        return limitIfIncomplete(
                mode == Mode.SAFE
                        ? math.ofSettledPods(workload.specReplicas(), groups, samples, usage)
                        : math.ofPods(workload.specReplicas(), groups, samples, usage),
                samples.values());
    }

    /** Incomplete data is a lower bound of the load: it justifies a scale-up, but never a scale-down. */
    private Proposal limitIfIncomplete(Proposal proposal, Collection<Sample> samples) throws Metrics.MissingException {
        Optional<String> gap = Sample.firstGap(samples);
        if (gap.isPresent() && proposal.replicas() < workload.specReplicas()) {
            throw new Metrics.MissingException("not scaling down on incomplete data: " + gap.get());
        }
        return proposal;
    }

    private PodGroups groups(Map<String, Sample> samples, String resource) throws Metrics.MissingException {
        if (workload.pods().isEmpty()) {
            throw new Metrics.MissingException("no pods returned by selector while calculating replica count");
        }
        return mode == Mode.SAFE
                ? PodGroups.settled(workload.pods(), samples)
                : PodGroups.of(workload.pods(), samples, resource, settings, now);
    }

    private static MetricStatus status(String resource, @Nullable String container, Proposal proposal) {
        MetricValueStatus current = new MetricValueStatus(proposal.utilization(), quantity(proposal.milli()), null);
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

    private MetricResult pods(MetricSpec spec, PodsMetricSource source) throws MetricEvaluationException {
        String name = source.getMetric().getName();
        try {
            Map<String, Sample> samples = orFail(
                    () -> metrics.ofPods(workload.namespace(), workload.selector(), source.getMetric()),
                    "unable to get metric " + name);
            PodGroups groups = groups(samples, "");
            Proposal proposal = ofPods(
                    groups,
                    samples,
                    ReplicaCalculator.average(Sample.milli(source.getTarget().getAverageValue())));
            MetricStatus status = new MetricStatusBuilder()
                    .withType("Pods")
                    .withNewPods()
                    .withMetric(source.getMetric())
                    .withCurrent(new MetricValueStatus(null, quantity(proposal.milli()), null))
                    .endPods()
                    .build();
            return new MetricResult.Proposed(
                    spec, "pods metric " + name, proposal, status, groups.standings(), samples, Map.of(), null);
        } catch (Metrics.MissingException e) {
            throw new MetricEvaluationException(
                    "FailedGetPodsMetric", String.valueOf(e.getMessage()), "failed to get pods metric value");
        }
    }

    private MetricResult object(MetricSpec spec, ObjectMetricSource source) throws MetricEvaluationException {
        MetricTarget target = source.getTarget();
        String name = source.getDescribedObject().getKind() + " metric "
                + source.getMetric().getName();
        try {
            Sample sample = orFail(
                    () -> metrics.ofObject(workload.namespace(), source.getDescribedObject(), source.getMetric()),
                    "unable to get metric " + source.getMetric().getName());
            Proposal proposal = limitIfIncomplete(
                    shared(target, sample, "invalid object metric source: " + NO_TARGET), List.of(sample));
            MetricStatus status = new MetricStatusBuilder()
                    .withType("Object")
                    .withNewObject()
                    .withDescribedObject(source.getDescribedObject())
                    .withMetric(source.getMetric())
                    .withCurrent(current(target, proposal))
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

    private MetricResult external(MetricSpec spec, ExternalMetricSource source) throws MetricEvaluationException {
        String name = source.getMetric().getName();
        MetricTarget target = source.getTarget();
        String selector = format(source.getMetric().getSelector());
        try {
            List<Sample> samples = orFail(
                    () -> metrics.external(workload.namespace(), source.getMetric()),
                    "unable to get external metric " + workload.namespace() + "/" + name + "/" + selector);
            long used = samples.stream().mapToLong(Sample::milli).reduce(0, ReplicaCalculator::sum);
            Sample total = samples.size() == 1
                    ? samples.getFirst()
                    : new Sample(
                            used, now, Duration.ZERO, Sample.firstGap(samples).orElse(null));
            Proposal proposal =
                    limitIfIncomplete(shared(target, total, "invalid external metric source: " + NO_TARGET), samples);
            MetricStatus status = new MetricStatusBuilder()
                    .withType("External")
                    .withNewExternal()
                    .withMetric(source.getMetric())
                    .withCurrent(current(target, proposal))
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
    private Proposal shared(MetricTarget target, Sample used, String invalid) throws Metrics.MissingException {
        int current = workload.specReplicas();
        if (target.getAverageValue() != null) {
            int replicas = mode == Mode.SAFE ? current : workload.statusReplicas();
            return propose(used, target.getAverageValue(), (value, goal) -> math.averageValue(replicas, value, goal));
        }
        if (target.getValue() != null) {
            int ready = mode == Mode.SAFE || current == 0 ? current : ReplicaCalculator.ready(workload.pods());
            return propose(used, target.getValue(), (value, goal) -> math.value(current, ready, value, goal));
        }
        throw new Metrics.MissingException(invalid);
    }

    /** Calculates in nano-units if the sample is exact and milli-units would distort the target. */
    private static Proposal propose(Sample used, Quantity target, BiFunction<Long, Long, Proposal> calculation) {
        Proposal proposal = calculation.apply(used.milli(), Sample.milli(target));
        if (used.exact() != null
                && target.getNumericalAmount().stripTrailingZeros().scale() > 3) {
            proposal = calculation
                    .apply(nano(used.value()), nano(target.getNumericalAmount()))
                    .withMilli(proposal.milli());
        }
        return used.maxReplicas() == null ? proposal : proposal.cappedAt(used.maxReplicas());
    }

    private static long nano(BigDecimal value) {
        return (long) Math.ceil(value.movePointRight(9).doubleValue());
    }

    private static MetricValueStatus current(MetricTarget target, Proposal proposal) {
        Quantity measured = quantity(proposal.milli());
        return target.getAverageValue() != null
                ? new MetricValueStatus(null, measured, null)
                : new MetricValueStatus(null, null, measured);
    }

    private static String format(@Nullable LabelSelector selector) {
        return selector == null ? "nil" : "&LabelSelector{MatchLabels:" + selector.getMatchLabels() + "}";
    }

    /** Returns a quantity that uses milli-units only if necessary. */
    static Quantity quantity(long milli) {
        return milli % 1000 == 0
                ? new Quantity(Long.toString(milli / 1000))
                : new Quantity(BigDecimal.valueOf(milli).toPlainString(), "m");
    }

    private interface Source<T> {
        T get() throws Metrics.MissingException;
    }

    private static <T> T orFail(Source<T> source, String failed) throws Metrics.MissingException {
        try {
            return source.get();
        } catch (Metrics.MissingException e) {
            throw new Metrics.MissingException(failed + ": " + e.getMessage());
        }
    }
}
