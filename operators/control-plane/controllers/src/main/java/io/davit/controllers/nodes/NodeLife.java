package io.davit.controllers.nodes;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.controllers.workloads.Writer;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.controller.Cluster;
import io.davit.operator.runtime.controller.Controller;
import io.davit.operator.runtime.event.EventRecorder;
import io.davit.operator.runtime.watch.Key;
import io.davit.operator.runtime.watch.Watched;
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
public final class NodeLife implements Controller {

    static final String SOURCE = "node-controller";
    private static final String LEASES = "kube-node-lease";

    private final EvictionRates rates;

    public NodeLife(EvictionRates rates) {
        this.rates = rates;
    }

    @Override
    public String name() {
        return "node-lifecycle-controller";
    }

    @Override
    public Reconcile start(Cluster cluster) {
        Watched<Node> nodes = cluster.watch(Node.class, Key::of);
        Watched<Lease> leases = cluster.watch(
                Lease.class,
                lease -> LEASES.equals(lease.getMetadata().getNamespace())
                        ? new Key(null, lease.getMetadata().getName())
                        : null);
        Set<Key> bad = ConcurrentHashMap.newKeySet();
        cluster.watchAll(Node.class, any -> List.copyOf(bad)); // The number of nodes affects the decision for each.
        PodsOfNode pods = new PodsOfNode(cluster);
        Register register = new Register(cluster);
        Silence silence = new Silence(System::nanoTime);
        Turns turns = new Turns();
        return Writer.retrying(key -> {
            Node node = nodes.get(key).orElse(null);
            if (node == null) {
                silence.forget(key.name());
                register.remove(key.name());
                bad.remove(key);
                return Next.change();
            }
            register.add(node);
            Duration left = silence.patience(node, leases.get(new Key(LEASES, key.name())), cluster.now());
            if (!left.isPositive() && !Silence.isSaid(node)) {
                giveUp(cluster, node);
                return Next.change();
            }
            boolean ready = Outage.isReady(node).orElse(true);
            if (ready) {
                bad.remove(key);
            } else {
                bad.add(key);
            }
            Optional<Duration> stay =
                    ready ? Optional.empty() : stay(node, Outage.of(nodes.all()), turns, cluster.now());
            List<Taint> taints =
                    NodeTaints.of(node, stay.filter(Duration::isZero).isPresent());
            if (!taints.equals(node.getSpec().getTaints())) {
                taint(cluster, node, taints);
            }
            pods.follow(node);
            return Stream.concat(Stream.of(left), stay.stream())
                    .filter(Duration::isPositive)
                    .min(Comparator.naturalOrder())
                    .map(Next::after)
                    .orElse(Next.change());
        });
    }

    /** Returns the time until the pods of a not-ready node are evicted; empty if only a change can trigger that. */
    private Optional<Duration> stay(Node node, Outage outage, Turns turns, Instant now) {
        if (outage.isTotal()) {
            return Optional.empty();
        }
        if (NodeTaints.clears(node)) {
            return Optional.of(Duration.ZERO);
        }
        double rate = rates.in(outage.around(node));
        return rate > 0
                ? Optional.of(turns.wait(Outage.zone(node), node.getMetadata().getName(), rate, now))
                : Optional.empty();
    }

    private static void giveUp(Cluster cluster, Node node) {
        new Writer(cluster.api())
                .replaceStatus(new NodeBuilder(node)
                        .editOrNewStatus()
                        .withConditions(Silence.conditions(node, cluster.now()))
                        .endStatus()
                        .build());
        String message = "Node %s status is now: NodeNotReady"
                .formatted(node.getMetadata().getName());
        cluster.events().record(node, SOURCE, EventRecorder.Type.Normal, "NodeNotReady", message);
    }

    private static void taint(Cluster cluster, Node node, List<Taint> taints) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.putObject("metadata").put("resourceVersion", node.getMetadata().getResourceVersion());
        ArrayNode list = patch.putObject("spec").putArray("taints");
        taints.forEach(taint -> list.add(cluster.api().valueTree(taint)));
        cluster.api().merge(Kind.of(Node.class), node.getMetadata(), patch, "kube-controller-manager");
    }
}
