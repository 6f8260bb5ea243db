package io.davit.controllers.quotas;

import io.davit.controllers.resources.MetadataInformers;
import io.davit.model.json.Json;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.davit.operator.runtime.controller.ControlPlaneCluster;
import io.davit.operator.runtime.discovery.ServerResource;
import io.davit.operator.runtime.schedule.Platform;
import io.davit.quota.Quota;
import io.davit.quota.ResourceList;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.ResourceQuotaBuilder;
import io.fabric8.kubernetes.api.model.ResourceQuotaStatus;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.node.ObjectNode;

/**
 * Recalculates the usage of a namespace's ResourceQuotas when a quota changes, when a counted object may have been
 * deleted, and every five minutes. In between, admission accounts for new objects.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/policy/resource-quotas/">Resource quotas</a>
 */
public final class ResourceQuotaController implements Controller {

    private static final Duration RESYNC_PERIOD = Duration.ofMinutes(5);

    /** The resources whose objects can use less quota after an update. */
    private static final Set<String> RESOURCES_REPLENISHED_ON_UPDATE = Set.of("services.", "pods.");

    private final MetadataInformers informers;

    public ResourceQuotaController(MetadataInformers informers) {
        this.informers = informers;
    }

    @Override
    public String name() {
        return "resourcequota-controller";
    }

    @Override
    public Reconciler start(Cluster cluster) {
        Cache<ResourceQuota> quotas = cluster.watch(
                ResourceQuota.class, quota -> new Key(null, quota.getMetadata().getNamespace()));
        Map<String, RecalculationSchedule> schedules = new ConcurrentHashMap<>();
        MetadataInformers.ClusterInformers started =
                informers.register(cluster, new ReplenishmentListener(cluster, schedules));
        return started.gateOnCacheSync(key -> {
            String namespace = key.name();
            List<ResourceQuota> existing = quotas.all().stream()
                    .filter(quota -> namespace.equals(quota.getMetadata().getNamespace()))
                    .toList();
            if (existing.isEmpty()) {
                schedules.remove(namespace);
                return Result.done();
            }
            RecalculationSchedule schedule =
                    schedules.computeIfAbsent(namespace, any -> new RecalculationSchedule(cluster.now()));
            Duration remainingDelay = schedule.tryStart(existing, cluster.now());
            if (remainingDelay.isPositive()) {
                return Result.requeueAfter(remainingDelay);
            }
            Platform platform = ControlPlaneCluster.of(cluster).platform();
            long start = platform.nanoTime();
            boolean written = syncUsage(cluster, namespace, existing, started.servedResources());
            schedule.onFinished(Duration.ofNanos(platform.nanoTime() - start), cluster.now());
            if (!written) {
                schedule.onUsageReleased();
            }
            return Result.requeueAfter(written ? RESYNC_PERIOD : RecalculationSchedule.MIN_INTERVAL);
        });
    }

    /** Updates the usage. Returns false if a quota changed concurrently, so that it must be recalculated. */
    private static boolean syncUsage(
            Cluster cluster, String namespace, List<ResourceQuota> quotas, List<ServerResource> resources) {
        List<Quota> desired = quotas.stream()
                .map(quota -> Quota.fromSpec(
                        (ObjectNode) Json.parse(cluster.api().toTree(quota).toString())))
                .toList();
        List<ResourceList> used = new UsageCalculator(cluster.api(), namespace).calculateUsage(desired, resources);
        boolean written = true;
        for (int i = 0; i < quotas.size(); i++) {
            written &= updateStatus(cluster, quotas.get(i), used.get(i));
        }
        return written;
    }

    private static boolean updateStatus(Cluster cluster, ResourceQuota quota, ResourceList used) {
        Map<String, Quantity> amounts = new TreeMap<>();
        used.forEach((resource, amount) -> amounts.put(resource, Quantity.parse(amount.toString())));
        ResourceQuotaStatus status = new ResourceQuotaStatus(quota.getSpec().getHard(), amounts);
        if (status.equals(quota.getStatus())) {
            return true;
        }
        try {
            cluster.client()
                    .resource(new ResourceQuotaBuilder(quota).withStatus(status).build())
                    .updateStatus();
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() == 404 || e.getCode() == 409) {
                return false;
            }
            throw e;
        }
    }

    /** Enqueues a namespace that has quotas when its usage may have decreased. */
    private record ReplenishmentListener(Cluster cluster, Map<String, RecalculationSchedule> schedules)
            implements MetadataInformers.Listener {

        @Override
        public void onUpsert(ServerResource resource, ObjectMeta object) {
            if (RESOURCES_REPLENISHED_ON_UPDATE.contains(resource.groupResource())) {
                onDelete(resource, object);
            }
        }

        @Override
        public void onDelete(ServerResource resource, ObjectMeta object) {
            RecalculationSchedule schedule =
                    object.getNamespace() == null ? null : schedules.get(object.getNamespace());
            if (schedule != null) {
                schedule.onUsageReleased();
                cluster.enqueue(new Key(null, object.getNamespace()));
            }
        }
    }
}
