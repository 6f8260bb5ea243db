package io.davit.kubelet;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller.Result;
import io.davit.operator.runtime.api.Kind;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.NodeConditionBuilder;
import io.fabric8.kubernetes.api.model.Taint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Registers nodes and sends their heartbeats: every ten seconds, or less often if there are many nodes.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/architecture/nodes/#node-heartbeats">Node heartbeats</a>
 */
final class NodeHeartbeats {

    private static final String APPLICATION_JSON = "application/json";
    private static final String FIELD_MANAGER_QUERY = "?fieldManager=kubelet";
    private static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(10);

    /** Scales the interval with the number of nodes; a thousand would otherwise occupy a CPU core. */
    private static final Duration INTERVAL_PER_NODE = Duration.ofMillis(100);

    private final Cluster cluster;
    private final NodeClients clients;
    private final Cache<Node> nodeCache;
    private final ContainerRuntime runtime;
    private final KubeletEndpoint kubeletEndpoint;
    private final Duration interval;
    private final Set<String> registeredNodes = ConcurrentHashMap.newKeySet();

    /**
     * @param nodeCount the number of nodes in this process
     */
    NodeHeartbeats(
            Cluster cluster,
            NodeClients clients,
            Cache<Node> nodeCache,
            ContainerRuntime runtime,
            KubeletEndpoint kubeletEndpoint,
            int nodeCount) {
        this.cluster = cluster;
        this.clients = clients;
        this.nodeCache = nodeCache;
        this.runtime = runtime;
        this.kubeletEndpoint = kubeletEndpoint;
        Duration slow = INTERVAL_PER_NODE.multipliedBy(nodeCount);
        this.interval = slow.compareTo(DEFAULT_INTERVAL) > 0 ? slow : DEFAULT_INTERVAL;
    }

    /** Sends a heartbeat. A deleted Node is not registered again until the process restarts. */
    Result sendHeartbeat(NodeDefinition nodeDefinition) {
        Node existing = nodeCache.get(new Key(null, nodeDefinition.name())).orElse(null);
        if (existing != null && NodeFault.of(existing) == NodeFault.KUBELET) {
            return Result.requeueAfter(interval);
        }
        if (registeredNodes.add(nodeDefinition.name())) {
            initializeNode(nodeDefinition, existing);
        } else if (existing != null && !isStatusCurrent(existing)) {
            updateStatus(nodeDefinition, existing);
        } else if (existing == null) {
            return Result.requeueAfter(interval);
        }
        NodeLease.renew(apiFor(nodeDefinition), nodeDefinition.name(), interval, cluster.now());
        return Result.requeueAfter(interval);
    }

    /** Marks a node that is not in the cluster as unregistered, so that it registers when it joins. */
    void markUnregistered(NodeDefinition nodeDefinition) {
        registeredNodes.remove(nodeDefinition.name());
    }

    private void initializeNode(NodeDefinition nodeDefinition, @Nullable Node existing) {
        try {
            if (existing == null) {
                String version = cluster.client().getKubernetesVersion().getGitVersion();
                Node node = kubeletEndpoint.addToNode(nodeDefinition.initialNode(version, runtime, cluster.now()));
                ClusterClient api = nodeDefinition.hasCustomManifest() ? cluster.api() : apiFor(nodeDefinition);
                api.send("POST", "/api/v1/nodes" + FIELD_MANAGER_QUERY, APPLICATION_JSON, node);
            } else {
                updateStatus(nodeDefinition, nodeDefinition.withCapacity(applyManifest(nodeDefinition, existing)));
            }
        } catch (RuntimeException e) {
            registeredNodes.remove(nodeDefinition.name());
            throw e;
        }
    }

    /**
     * Applies the node's manifest, which may have changed since the last start. Additions by other clients are kept.
     */
    private Node applyManifest(NodeDefinition nodeDefinition, Node existing) {
        if (!nodeDefinition.hasCustomManifest()) {
            return existing;
        }
        List<Taint> taints = new ArrayList<>(nodeDefinition.manifest().getSpec().getTaints());
        existing.getSpec().getTaints().stream()
                .filter(taint -> taints.stream().noneMatch(desired -> hasSameKeyAndEffect(desired, taint)))
                .forEach(taints::add);
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.putObject("metadata").set("labels", cluster.api().toTree(nodeDefinition.labels()));
        patch.putObject("spec").set("taints", cluster.api().toTree(taints));
        return cluster.api().merge(Node.class, existing.getMetadata(), patch, "kubelet");
    }

    private static boolean hasSameKeyAndEffect(Taint one, Taint other) {
        return one.getKey().equals(other.getKey()) && one.getEffect().equals(other.getEffect());
    }

    private void updateStatus(NodeDefinition nodeDefinition, Node existing) {
        Node healthy = kubeletEndpoint.addToNode(new NodeBuilder(existing)
                .editOrNewStatus()
                .withConditions(conditionsWithTransitionTimes(existing))
                .endStatus()
                .build());
        String path = Kind.of(Node.class).path(null, nodeDefinition.name()) + "/status" + FIELD_MANAGER_QUERY;
        apiFor(nodeDefinition).send("PUT", path, APPLICATION_JSON, healthy);
    }

    private ClusterClient apiFor(NodeDefinition nodeDefinition) {
        return clients.forNode(nodeDefinition.name()).api();
    }

    private boolean isStatusCurrent(Node node) {
        return hasCurrentConditions(node) && kubeletEndpoint.isAdvertisedBy(node);
    }

    /** Returns whether the node's own conditions are up to date, ignoring those that other clients added. */
    private boolean hasCurrentConditions(Node node) {
        return formatTypeAndStatus(node.getStatus().getConditions())
                .containsAll(formatTypeAndStatus(desiredConditions(node)));
    }

    private static List<String> formatTypeAndStatus(List<NodeCondition> conditions) {
        return conditions.stream()
                .map(each -> each.getType() + "=" + each.getStatus())
                .toList();
    }

    private List<NodeCondition> desiredConditions(Node node) {
        return NodeFault.of(node).applyTo(NodeDefinition.healthyConditions(cluster.now()));
    }

    private List<NodeCondition> conditionsWithTransitionTimes(Node node) {
        return desiredConditions(node).stream()
                .map(desired -> node.getStatus().getConditions().stream()
                        .filter(each -> each.getType().equals(desired.getType())
                                && Objects.equals(each.getStatus(), desired.getStatus()))
                        .findFirst()
                        .map(same -> new NodeConditionBuilder(desired)
                                .withLastTransitionTime(same.getLastTransitionTime())
                                .build())
                        .orElse(desired))
                .toList();
    }
}
