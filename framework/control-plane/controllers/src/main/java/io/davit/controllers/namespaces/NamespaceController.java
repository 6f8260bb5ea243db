package io.davit.controllers.namespaces;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.controllers.resources.MetadataClient;
import io.davit.controllers.resources.MetadataInformers;
import io.davit.operator.cache.Cache;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.davit.operator.runtime.discovery.Discovery;
import io.davit.operator.runtime.discovery.ServerResource;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.NamespaceCondition;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Deletes the contents of a terminating namespace, pods first, and then removes its {@code kubernetes} finalizer.
 *
 * <p>Progress is tracked with watches. Before the finalizer is removed, every resource is listed once more.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/overview/working-with-objects/namespaces/">Namespaces</a>
 */
public final class NamespaceController implements Controller {

    private static final String FINALIZER = "kubernetes";

    /** The minimum interval between condition updates. */
    private static final Duration MIN_UPDATE_INTERVAL = Duration.ofMillis(500);

    private final MetadataInformers informers;

    public NamespaceController(MetadataInformers informers) {
        this.informers = informers;
    }

    @Override
    public String name() {
        return "namespace-controller";
    }

    @Override
    public Reconciler start(Cluster cluster) {
        Cache<Namespace> namespaces = cluster.watch(Namespace.class);
        NamespaceContentTracker contents = new NamespaceContentTracker(cluster);
        MetadataInformers.ClusterInformers started = informers.register(cluster, contents);
        return started.gateOnCacheSync(key -> {
            Duration remainingDelay = Duration.between(cluster.now(), contents.nextSyncTime(key.name()));
            if (remainingDelay.isPositive()) {
                return Result.requeueAfter(
                        remainingDelay); // Every deleted object enqueues the namespace, and there may be thousands.
            }
            // The cache may be stale: the namespace may have been recreated with new contents.
            Optional<Namespace> terminating = namespaces
                    .get(key)
                    .filter(NamespaceController::needsFinalization)
                    .flatMap(cached -> cluster.api().get(Namespace.class, null, key.name()))
                    .filter(NamespaceController::needsFinalization);
            if (terminating.isEmpty()) {
                contents.forget(key.name());
                return Result.done();
            }
            return new NamespaceSync(cluster, started, terminating.get(), contents.track(key.name(), started)).sync();
        });
    }

    private static boolean needsFinalization(Namespace namespace) {
        return namespace.getMetadata().getDeletionTimestamp() != null
                && namespace.getSpec().getFinalizers().contains(FINALIZER);
    }

    /** One sync of a terminating namespace. */
    private static final class NamespaceSync {

        private final Cluster cluster;
        private final MetadataInformers.ClusterInformers informers;
        private final Namespace namespace;
        private final String name;
        private final NamespaceContent content;
        private final NamespacedResourcesDeleter deleter;

        NamespaceSync(
                Cluster cluster,
                MetadataInformers.ClusterInformers informers,
                Namespace namespace,
                NamespaceContent content) {
            this.cluster = cluster;
            this.informers = informers;
            this.namespace = namespace;
            this.name = namespace.getMetadata().getName();
            this.content = content;
            this.deleter = new NamespacedResourcesDeleter(new MetadataClient(cluster.api()), name);
        }

        Result sync() {
            Map<ServerResource, List<ObjectMeta>> remaining = deleter.delete(content.remainingObjects());
            Map<String, String> discoveryFailures = informers.failedGroups();
            boolean hasCachedContent = !remaining.isEmpty();
            if (!hasCachedContent) {
                Discovery discovery = Discovery.read(cluster.api()::read);
                discoveryFailures = discovery.failedGroupVersions();
                remaining = deleter.delete(deleter.listContent(discovery.resources().stream()
                        .filter(resource -> resource.namespaced() && resource.supportsVerbs("delete", "list"))
                        .toList()));
            }
            updateStatus(discoveryFailures, remaining);
            if (!discoveryFailures.isEmpty() || !deleter.failures().isEmpty()) {
                throw new IllegalStateException(
                        "not everything can be deleted: " + discoveryFailures + deleter.failures());
            }
            if (remaining.isEmpty()) {
                removeFinalizer();
                return Result.done();
            }
            content.suspendUntilDeleted(remaining.keySet(), cluster.now().plus(MIN_UPDATE_INTERVAL));
            return Result.requeueAfter(hasCachedContent ? NamespaceContentTracker.RESYNC_PERIOD : MIN_UPDATE_INTERVAL);
        }

        private void updateStatus(
                Map<String, String> discoveryFailures, Map<ServerResource, List<ObjectMeta>> remaining) {
            List<NamespaceCondition> before = namespace.getStatus() == null
                    ? List.of()
                    : namespace.getStatus().getConditions();
            List<NamespaceCondition> now = DeletionConditions.compute(
                    before, discoveryFailures, deleter.failures(), new RemainingContent(remaining), cluster.now());
            if (!now.equals(before)) {
                Namespace reported = new NamespaceBuilder(namespace)
                        .editOrNewStatus()
                        .withConditions(now)
                        .endStatus()
                        .build();
                reported.getMetadata().setResourceVersion(null);
                updateSubresource(reported, "status");
            }
        }

        private void removeFinalizer() {
            List<String> finalizers = new ArrayList<>(namespace.getSpec().getFinalizers());
            finalizers.remove(FINALIZER);
            Namespace finalized = new NamespaceBuilder(namespace)
                    .editSpec()
                    .withFinalizers(finalizers)
                    .endSpec()
                    .build();
            finalized.getMetadata().setResourceVersion(null);
            updateSubresource(finalized, "finalize");
        }

        private void updateSubresource(Namespace changed, String subresource) {
            try {
                cluster.api()
                        .send(
                                "PUT",
                                "/api/v1/namespaces/" + name + "/" + subresource,
                                "application/json",
                                changed,
                                JsonNode.class);
            } catch (KubernetesClientException e) {
                if (e.getCode() != 404) {
                    throw e;
                }
            }
        }
    }
}
