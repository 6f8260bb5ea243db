package io.davit.app.kubeadm;

import io.davit.admission.verdict.Result;
import io.davit.app.server.ClusterInfo;
import io.davit.assembly.BundledManifests;
import io.davit.kubelet.volumes.LocalVolumeProvisioner;
import io.davit.model.meta.Meta;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.NodeSystemInfo;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Labels the nodes that run the Kubernetes kubelet, and installs kube-proxy and CoreDNS for them. Davit's node agent
 * needs neither. Each addon is applied once per start, which upgrades it with the server.
 */
public final class AddonController implements Controller {

    public static final List<String> SUPPORTED_ADDONS = List.of("kube-proxy", "coredns");

    private static final Logger LOG = LoggerFactory.getLogger(AddonController.class);
    private static final String ADDONS_NODE_LABEL = "davit.io/addons";
    private static final String MANAGED_BY_LABEL = "app.kubernetes.io/managed-by";
    private static final String FIELD_MANAGER = "davit";
    private static final String SYSTEM_NAMESPACE = "kube-system";

    private final List<String> addons;
    private final KubeadmManifests manifests;

    public AddonController(List<String> addons, KubeadmManifests manifests) {
        this.addons = List.copyOf(addons);
        this.manifests = manifests;
    }

    @Override
    public String name() {
        return "addon-controller";
    }

    @Override
    public Reconciler start(Cluster cluster) {
        Set<String> pending = ConcurrentHashMap.newKeySet();
        pending.addAll(addons);
        Cache<Node> nodes = cluster.watch(Node.class, node -> needsAddonsLabel(node) ? Key.of(node) : null);
        cluster.watchAll(
                Node.class,
                node -> "true".equals(labelValue(node, ADDONS_NODE_LABEL))
                        ? pending.stream()
                                .map(addon -> new Key(SYSTEM_NAMESPACE, addon))
                                .toList()
                        : List.of());
        return key -> {
            if (key.namespace() == null) {
                return labelNode(cluster.api(), nodes, key);
            }
            if (pending.contains(key.name())) {
                install(cluster.api(), key.name());
                pending.remove(key.name());
            }
            return Result.done();
        };
    }

    /** A cluster that had kubelets before it had kubeadm's configuration runs its own proxy and DNS. */
    private static Result labelNode(ClusterClient api, Cache<Node> nodes, Key key) {
        Optional<Instant> configured =
                api.get(ConfigMap.class, SYSTEM_NAMESPACE, "kubeadm-config").map(AddonController::creationTime);
        if (configured.isEmpty()) {
            return Result.requeueAfter(Duration.ofSeconds(5));
        }
        if (nodes.all().stream()
                .noneMatch(node -> needsAddonsLabel(node) && creationTime(node).isBefore(configured.get()))) {
            var patch = Map.of("metadata", Map.of("labels", Map.of(ADDONS_NODE_LABEL, "true")));
            String path = "/api/v1/nodes/" + key.name() + "?fieldManager=" + FIELD_MANAGER;
            nodes.get(key)
                    .filter(AddonController::needsAddonsLabel)
                    .ifPresent(_ -> api.send("PATCH", path, "application/merge-patch+json", patch));
        }
        return Result.done();
    }

    private static boolean needsAddonsLabel(Node node) {
        return labelValue(node, ADDONS_NODE_LABEL) == null
                && !node.getMetadata().getAnnotations().containsKey(LocalVolumeProvisioner.DIRECTORY_ANNOTATION)
                && Optional.ofNullable(node.getStatus())
                        .map(NodeStatus::getNodeInfo)
                        .map(NodeSystemInfo::getContainerRuntimeVersion)
                        .filter(runtime -> !runtime.isEmpty() && !runtime.startsWith("simulated://"))
                        .isPresent();
    }

    private void install(ClusterClient api, String addon) {
        URI server = ClusterInfo.parseServerUrl(
                api.read(ClusterInfo.CONFIG_MAP_PATH, ConfigMap.class).getData().getOrDefault("kubeconfig", ""));
        List<ObjectNode> objects = manifests.renderAddon(addon, server);
        objects.stream()
                .map(BundledManifests::apiPath)
                .filter(path -> isManagedExternally(api, path))
                .findFirst()
                .ifPresentOrElse(
                        path -> LOG.warn(
                                "Skipping the addon {}: Davit did not create {}. Omit the addon from --addons",
                                addon,
                                path),
                        () -> objects.forEach(object -> apply(api, object)));
    }

    private static boolean isManagedExternally(ClusterClient api, String path) {
        try {
            return !FIELD_MANAGER.equals(labelValue(api.read(path, GenericKubernetesResource.class), MANAGED_BY_LABEL));
        } catch (KubernetesClientException e) {
            if (e.getCode() != 404) {
                throw e;
            }
            return false;
        }
    }

    private static void apply(ClusterClient api, ObjectNode object) {
        Meta.of(object).label(MANAGED_BY_LABEL, FIELD_MANAGER);
        String path = BundledManifests.apiPath(object);
        try {
            api.send(
                    "PATCH",
                    path + "?fieldManager=" + FIELD_MANAGER,
                    "application/apply-patch+yaml",
                    JsonMapper.shared().convertValue(object, Map.class));
        } catch (KubernetesClientException e) {
            if (e.getCode() != 409) {
                throw e;
            }
            LOG.warn("Not updating {}, which an administrator has changed", path);
        }
    }

    private static @Nullable String labelValue(HasMetadata object, String name) {
        return object.getMetadata().getLabels().get(name);
    }

    private static Instant creationTime(HasMetadata object) {
        return Instant.parse(object.getMetadata().getCreationTimestamp());
    }
}
