package io.davit.hpa.operator;

import static java.net.HttpURLConnection.HTTP_FORBIDDEN;
import static java.net.HttpURLConnection.HTTP_NOT_FOUND;
import static java.net.HttpURLConnection.HTTP_OK;

import io.davit.crds.autoscaling.Autoscaler;
import io.davit.hpa.decision.HpaSettings;
import io.davit.hpa.reading.TriggerReader;
import io.davit.operator.ControllerFor;
import io.davit.operator.RbacRule;
import io.davit.operator.cache.Cache;
import io.davit.operator.client.ApiResource;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.micrometer.core.instrument.Gauge;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Evaluates each Autoscaler at its polling interval and whenever it changes, and scales its target.
 *
 * <p>It writes the scale itself instead of feeding an HPA, because a cluster can have only one provider of
 * {@code external.metrics.k8s.io}.
 */
@ControllerFor(Autoscaler.class)
@RbacRule(
        apiGroups = "davit.io",
        resources = "autoscalers",
        verbs = {"list", "watch", "patch"})
@RbacRule(apiGroups = "davit.io", resources = "autoscalers/status", verbs = "patch")
@RbacRule(
        apiGroups = "*",
        resources = "*/scale",
        verbs = {"get", "update"})
@RbacRule(resources = "secrets", verbs = "get")
public final class AutoscalerController implements Controller {

    /** Also the field manager, so it must not change. */
    static final String NAME = "autoscalers.davit.io";

    private final TriggerReader triggerReader;
    private final HpaSettings settings;
    private final List<String> namespaces;
    private final Set<Cluster> forbiddenClusters = ConcurrentHashMap.newKeySet();

    /** @param namespaces the watched namespaces; none means all */
    public AutoscalerController(TriggerReader triggerReader, HpaSettings settings, List<String> namespaces) {
        this.namespaces = namespaces;
        this.triggerReader = triggerReader;
        this.settings = settings;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Reconciler start(Cluster cluster) {
        AutoscalerReconciler reconciler = new AutoscalerReconciler(cluster, triggerReader, settings);
        cluster.onStop(reconciler);
        Cache<Autoscaler> cache = cluster.cache(Autoscaler.class);
        Gauge forbidden = Gauge.builder(
                        "davit.autoscaler.forbidden",
                        () -> forbiddenClusters.contains(cluster)
                                        || namespaces.stream().anyMatch(cache::isForbidden)
                                ? 1
                                : 0)
                .description("Whether the operator waits for the permission to list Autoscalers")
                .tags(cluster.meterTags())
                .register(cluster.meters());
        cluster.onStop(() -> {
            cluster.meters().remove(forbidden);
            forbiddenClusters.remove(cluster);
        });
        return reconciler;
    }

    /** An installation without the CRD or its permissions keeps its HPA controller. */
    @Override
    public Optional<String> unavailableReason(Cluster cluster) {
        ApiResource autoscalers = ApiResource.of(Autoscaler.class);
        List<String> paths = namespaces.isEmpty()
                ? List.of(autoscalers.path(null))
                : namespaces.stream().map(autoscalers::path).toList();
        for (String path : paths) {
            int code = statusOfList(cluster, path);
            if (code != HTTP_FORBIDDEN) {
                forbiddenClusters.remove(cluster);
                return code == HTTP_NOT_FOUND
                        ? Optional.of("the CRD of Autoscalers is not installed")
                        : Optional.empty();
            }
        }
        forbiddenClusters.add(cluster);
        return Optional.of("the operator has no permission to list Autoscalers");
    }

    private static int statusOfList(Cluster cluster, String path) {
        try {
            cluster.api().readBytes(path + "?limit=1");
            return HTTP_OK;
        } catch (KubernetesClientException e) {
            if (e.getCode() != HTTP_FORBIDDEN && e.getCode() != HTTP_NOT_FOUND) {
                throw e; // the runtime asks again
            }
            return e.getCode();
        }
    }
}
