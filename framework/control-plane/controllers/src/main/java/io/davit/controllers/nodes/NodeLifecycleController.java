package io.davit.controllers.nodes;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.controllers.workloads.ControllerClient;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.davit.operator.runtime.controller.ControlPlaneCluster;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Detects unreachable and unhealthy nodes, and taints them according to their conditions.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/architecture/nodes/#node-controller">Node controller</a>
 */
public final class NodeLifecycleController implements Controller {

    static final String EVENT_SOURCE = "node-controller";
    private static final String LEASE_NAMESPACE = "kube-node-lease";

    private final EvictionRates evictionRates;

    public NodeLifecycleController(EvictionRates evictionRates) {
        this.evictionRates = evictionRates;
    }

    @Override
    public String name() {
        return "node-lifecycle-controller";
    }

    @Override
    public Reconciler start(Cluster cluster) {
        Cache<Node> nodes = cluster.watch(Node.class);
        Cache<Lease> leases = cluster.watch(
                Lease.class,
                lease -> LEASE_NAMESPACE.equals(lease.getMetadata().getNamespace())
                        ? new Key(null, lease.getMetadata().getName())
                        : null);
        Set<Key> notReadyNodes = ConcurrentHashMap.newKeySet();
        cluster.watchAll(
                Node.class, any -> List.copyOf(notReadyNodes)); // The number of nodes affects the decision for each.
        PodReadinessMarker pods = new PodReadinessMarker(cluster);
        NodeRegistrationEvents events = new NodeRegistrationEvents(cluster);
        NodeHeartbeatMonitor monitor =
                new NodeHeartbeatMonitor(ControlPlaneCluster.of(cluster).platform()::nanoTime);
        ZoneEvictionLimiter limiter = new ZoneEvictionLimiter();
        return ControllerClient.requeueOnConflict(key -> {
            Node node = nodes.get(key).orElse(null);
            if (node == null) {
                monitor.forget(key.name());
                events.onNodeRemoved(key.name());
                notReadyNodes.remove(key);
                return Result.done();
            }
            events.onNodeAdded(node);
            Duration left =
                    monitor.remainingGracePeriod(node, leases.get(new Key(LEASE_NAMESPACE, key.name())), cluster.now());
            if (!left.isPositive() && !NodeHeartbeatMonitor.isMarkedUnknown(node)) {
                markUnknown(cluster, node);
                return Result.done();
            }
            boolean ready = ZoneHealth.isReady(node).orElse(true);
            if (ready) {
                notReadyNodes.remove(key);
            } else {
                notReadyNodes.add(key);
            }
            Optional<Duration> evictionDelay =
                    ready ? Optional.empty() : evictionDelay(node, ZoneHealth.of(nodes.all()), limiter, cluster.now());
            List<Taint> taints = NodeTaints.desiredTaints(
                    node, evictionDelay.filter(Duration::isZero).isPresent());
            if (!taints.equals(node.getSpec().getTaints())) {
                updateTaints(cluster, node, taints);
            }
            pods.sync(node);
            return Stream.concat(Stream.of(left), evictionDelay.stream())
                    .filter(Duration::isPositive)
                    .min(Comparator.naturalOrder())
                    .map(Result::requeueAfter)
                    .orElse(Result.done());
        });
    }

    /** Returns the time until the pods of a not-ready node are evicted; empty if only a change can trigger that. */
    private Optional<Duration> evictionDelay(
            Node node, ZoneHealth zoneHealth, ZoneEvictionLimiter limiter, Instant now) {
        if (zoneHealth.isFullDisruption()) {
            return Optional.empty();
        }
        if (NodeTaints.hasNoExecuteTaint(node)) {
            return Optional.of(Duration.ZERO);
        }
        double rate = evictionRates.rateFor(zoneHealth.zoneOf(node));
        return rate > 0
                ? Optional.of(limiter.reserveEviction(
                        ZoneHealth.zoneKey(node), node.getMetadata().getName(), rate, now))
                : Optional.empty();
    }

    private static void markUnknown(Cluster cluster, Node node) {
        new ControllerClient(cluster.api())
                .replaceStatus(new NodeBuilder(node)
                        .editOrNewStatus()
                        .withConditions(NodeHeartbeatMonitor.unknownConditions(node, cluster.now()))
                        .endStatus()
                        .build());
        String message = "Node %s status is now: NodeNotReady"
                .formatted(node.getMetadata().getName());
        cluster.events().from(EVENT_SOURCE).normal(node, "NodeNotReady", message);
    }

    private static void updateTaints(Cluster cluster, Node node, List<Taint> taints) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.putObject("metadata").put("resourceVersion", node.getMetadata().getResourceVersion());
        ArrayNode list = patch.putObject("spec").putArray("taints");
        taints.forEach(taint -> list.add(cluster.api().toTree(taint)));
        cluster.api().merge(Node.class, node.getMetadata(), patch, "kube-controller-manager");
    }
}
