package io.davit.hpa;

import static io.davit.hpa.decision.HpaSettings.SYNC_PERIOD;

import io.davit.hpa.decision.HpaSettings;
import io.davit.hpa.metrics.MetricsApiClient;
import io.davit.hpa.metrics.MetricsSource;
import io.davit.hpa.metrics.RestMapper;
import io.davit.hpa.scale.PodIndex;
import io.davit.hpa.scale.SelectorTracker;
import io.davit.operator.RbacRule;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The HorizontalPodAutoscaler controller. Reconciles each HPA every 15 seconds and whenever its spec changes.
 *
 * @see <a href="https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/">Horizontal Pod
 *     Autoscaling</a>
 */
@RbacRule(
        apiGroups = "autoscaling",
        resources = "horizontalpodautoscalers",
        verbs = {"get", "list", "watch"})
@RbacRule(apiGroups = "autoscaling", resources = "horizontalpodautoscalers/status", verbs = "update")
@RbacRule(
        apiGroups = "*",
        resources = "*/scale",
        verbs = {"get", "update"})
@RbacRule(
        resources = "pods",
        verbs = {"list", "watch"})
@RbacRule(apiGroups = "metrics.k8s.io", resources = "pods", verbs = "list", allNamespaces = true)
@RbacRule(apiGroups = "custom.metrics.k8s.io", resources = "*", verbs = "get")
@RbacRule(apiGroups = "external.metrics.k8s.io", resources = "*", verbs = "list")
@RbacRule(
        resources = "events",
        verbs = {"create", "patch"})
public final class HpaController implements Controller {

    private final HpaSettings settings;
    private final MetricsSource metricsSource;
    private final @Nullable Key canaryKey;

    /** Creates a controller for a cluster that has no other HPA controller. */
    public HpaController(HpaSettings settings) {
        this(settings, MetricsSource.METRICS_APIS, null);
    }

    /**
     * @param canaryKey the HPA used to detect another HPA controller, in which case this one stands by; null if there
     *     cannot be another
     */
    public HpaController(HpaSettings settings, MetricsSource metricsSource, @Nullable Key canaryKey) {
        this.settings = settings;
        this.metricsSource = metricsSource;
        this.canaryKey = canaryKey;
    }

    @Override
    public String name() {
        return "horizontal-pod-autoscaler-controller";
    }

    @Override
    public Reconciler start(Cluster cluster) {
        Cache<HorizontalPodAutoscaler> autoscalers = cluster.watch(HorizontalPodAutoscaler.class);
        PodIndex pods = new PodIndex(cluster);
        RestMapper restMapper = new RestMapper(cluster.api());
        MetricsApiClient metrics = new MetricsApiClient(cluster.api(), restMapper, cluster::now);
        AutoscalerContext context =
                new AutoscalerContext(cluster, restMapper, metrics, metricsSource, pods, new SelectorTracker());
        Map<Key, HpaReconciler> reconcilers = new ConcurrentHashMap<>();
        AutoscalerMeters meters = new AutoscalerMeters(cluster.meters(), cluster.meterTags());
        cluster.onStop(meters);
        HpaControllerDetector ownershipCheck = canaryKey == null ? null : new HpaControllerDetector(cluster, canaryKey);
        PauseHandler pause = new PauseHandler(cluster);
        IgnoredAnnotationReporter ignored = new IgnoredAnnotationReporter(cluster);
        ActiveHpaController self =
                ownershipCheck == null ? ActiveHpaController.CONTROL_PLANE : ActiveHpaController.OPERATOR;
        return key -> {
            // Also called for the canary's key, which is requeued every period and keeps the check running without
            // other HPAs.
            boolean isActive = ownershipCheck == null || ownershipCheck.isSoleController();
            if (ownershipCheck != null && ownershipCheck.isCanary(key)) {
                return Result.requeueAfter(SYNC_PERIOD);
            }
            Optional<HorizontalPodAutoscaler> hpa = autoscalers.get(key);
            if (hpa.isEmpty()) {
                ignored.forget(key);
            } else if (isActive || (ownershipCheck != null && ownershipCheck.hasFoundOtherController())) {
                ignored.report(hpa.get(), isActive ? self : ActiveHpaController.OTHER);
            }
            if (hpa.isEmpty() || !isActive) {
                reconcilers.remove(key);
                context.selectorTracker().remove(key);
                meters.remove(key);
                return hpa.isEmpty() ? Result.done() : Result.requeueAfter(SYNC_PERIOD);
            }
            if (PauseHandler.isPaused(hpa.get())) {
                pause.updateStatus(hpa.get());
                return Result.requeueAfter(SYNC_PERIOD);
            }
            HpaReconciler autoscaler = reconcilers.compute(
                    key,
                    (any, before) -> before != null && before.hasSameUid(hpa.get())
                            ? before
                            : new HpaReconciler(context, settings, hpa.get()));
            Instant now = cluster.now();
            if (autoscaler.isDue(hpa.get(), now)) {
                long startTime = System.nanoTime();
                try {
                    autoscaler.reconcileOnce(hpa.get(), now.plus(SYNC_PERIOD));
                } finally {
                    meters.recordReconcile(
                            key, autoscaler.lastStatus(), Duration.ofNanos(System.nanoTime() - startTime));
                }
            }
            return Result.requeueAfter(Duration.between(now, autoscaler.nextSyncTime()));
        };
    }
}
