package io.davit.hpa.operator;

import io.davit.crds.autoscaling.Autoscaler;
import io.davit.hpa.autoscaler.AutoscalerSpecs;
import io.davit.hpa.autoscaler.TargetOwnership;
import io.davit.hpa.decision.Metrics;
import io.davit.hpa.decision.Workload;
import io.davit.hpa.http.RequestLimiter;
import io.davit.hpa.metrics.MetricsApiClient;
import io.davit.hpa.metrics.RestMapper;
import io.davit.hpa.scale.PodIndex;
import io.davit.hpa.scale.ScaleTarget;
import io.davit.operator.Events;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.controller.Cluster;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The clients and caches of one cluster. */
final class ClusterView {

    private static final String SCALE_TARGET_INDEX = "scale-target";

    /** If the API server is slow, thousands of requests would time out together, and delay the renewal of the Lease. */
    private static final int MAX_IN_FLIGHT = 32;

    private final ClusterClient api;
    private final RequestLimiter writeLimiter = new RequestLimiter(MAX_IN_FLIGHT);
    private final RequestLimiter builtInScaleLimiter = new RequestLimiter(MAX_IN_FLIGHT);
    private final RequestLimiter customScaleLimiter = new RequestLimiter(MAX_IN_FLIGHT);
    private final Events events;
    private final Metrics metrics;
    private final PodIndex pods;
    private final Cache<HorizontalPodAutoscaler> hpas;
    private final Cache<Autoscaler> autoscalers;

    ClusterView(Cluster cluster) {
        this.api = cluster.api();
        this.events = cluster.events();
        this.metrics = new MetricsApiClient(api, new RestMapper(api), cluster::now);
        this.pods = new PodIndex(cluster);
        this.hpas = cluster.indexed(
                HorizontalPodAutoscaler.class, SCALE_TARGET_INDEX, hpa -> List.of(TargetOwnership.targetKey(hpa)));
        this.autoscalers = cluster.watch(Autoscaler.class);
        autoscalers.addIndex(
                SCALE_TARGET_INDEX,
                each -> ClusterClient.readError(each).isPresent()
                        ? List.of()
                        : List.of(TargetOwnership.targetKey(each)));
    }

    ClusterClient api() {
        return api;
    }

    Metrics metrics() {
        return metrics;
    }

    /** Sends a request that writes the Autoscaler itself. */
    <T> T withWritePermit(Autoscaler autoscaler, Supplier<T> request) {
        return writeLimiter.call(autoscaler.getMetadata().getNamespace(), request::get);
    }

    /** Other kinds have their own limit, because they may depend on a conversion webhook or a server that hangs. */
    <T> T withScalePermit(Autoscaler autoscaler, Supplier<T> request) {
        RequestLimiter limiter =
                autoscaler.getSpec().scaleTargetRef().apiVersion().equals("apps/v1")
                        ? builtInScaleLimiter
                        : customScaleLimiter;
        return limiter.call(autoscaler.getMetadata().getNamespace(), request::get);
    }

    ScaleTarget readTarget(Autoscaler autoscaler) {
        return withScalePermit(autoscaler, () -> ScaleTarget.read(api, TargetOwnership.scalePath(autoscaler)));
    }

    Events events() {
        return events;
    }

    Cache<Autoscaler> autoscalers() {
        return autoscalers;
    }

    /** Returns whether the caches lack objects of the Autoscaler's namespace. */
    boolean isNamespaceForbidden(Autoscaler autoscaler) {
        String namespace = autoscaler.getMetadata().getNamespace();
        return autoscalers.isForbidden(namespace) || hpas.isForbidden(namespace);
    }

    static boolean hasSameUid(Autoscaler one, Autoscaler other) {
        return one.getMetadata().getUid().equals(other.getMetadata().getUid());
    }

    Optional<Autoscaler> findLatest(Autoscaler autoscaler) {
        return autoscalers.getOrPlaceholder(Key.of(autoscaler)).filter(found -> hasSameUid(found, autoscaler));
    }

    Optional<String> findConflictingOwner(Autoscaler autoscaler) {
        String target = TargetOwnership.targetKey(autoscaler);
        return TargetOwnership.findConflictingOwner(
                autoscaler, hpas.find(SCALE_TARGET_INDEX, target), autoscalers.find(SCALE_TARGET_INDEX, target));
    }

    /** Returns false if the Autoscaler was changed, paused, deleted or superseded while its metrics were read. */
    boolean canStillScale(Autoscaler autoscaler) {
        return findConflictingOwner(autoscaler).isEmpty()
                && findLatest(autoscaler)
                        .filter(latest -> latest.getMetadata().getGeneration()
                                <= autoscaler.getMetadata().getGeneration())
                        .filter(latest -> AutoscalerSpecs.isPaused(latest) == AutoscalerSpecs.isPaused(autoscaler))
                        .isPresent();
    }

    Workload toWorkload(ScaleTarget target) {
        return target.toWorkload(
                selector -> pods.select(target.scale().getMetadata().getNamespace(), selector));
    }
}
