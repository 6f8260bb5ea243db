package io.davit.kubelet;

import io.davit.kubelet.admission.PodAdmitter;
import io.davit.kubelet.volumes.PvcMounts;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.davit.operator.runtime.controller.ControlPlaneCluster;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Runs the kubelets of several nodes in one process. */
public final class KubeletController implements Controller {

    /** The maximum number of nodes, limited by the address range. */
    public static final int MAX_NODES = AddressRange.MAX_RANGES;

    /** The maximum delay until a node notices that it should join or has recovered. */
    private static final Duration JOIN_POLL_INTERVAL = Duration.ofSeconds(5);

    /** The maximum delay until a node notices that preempted pods have terminated. */
    private static final Duration PREEMPTION_POLL_INTERVAL = Duration.ofMillis(500);

    private final List<NodeDefinition> nodeDefinitions;
    private final ContainerRuntime runtime;
    private final NodeIdentities nodeIdentities;

    /** The nodes that have not joined. */
    private final Set<String> unjoinedNodes = ConcurrentHashMap.newKeySet();

    /** The nodes that were requested to join since their last heartbeat. */
    private final Set<String> joiningNodes = ConcurrentHashMap.newKeySet();

    private KubeletController(
            List<NodeDefinition> nodeDefinitions, ContainerRuntime runtime, NodeIdentities nodeIdentities) {
        this.nodeDefinitions = nodeDefinitions;
        this.runtime = runtime;
        this.nodeIdentities = nodeIdentities;
        nodeDefinitions.stream()
                .filter(nodeDefinition -> NodePool.isSpare(nodeDefinition.manifest()))
                .forEach(nodeDefinition -> unjoinedNodes.add(nodeDefinition.name()));
    }

    /** Returns default manifests for {@code node1}, {@code node2} and so on. */
    public static List<Node> defaultNodes(int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(number -> new NodeBuilder()
                        .withNewMetadata()
                        .withName("node" + number)
                        .endMetadata()
                        .withNewSpec()
                        .endSpec()
                        .withNewStatus()
                        .endStatus()
                        .build())
                .toList();
    }

    /**
     * Parses Node manifests.
     *
     * @param text YAML or JSON, as {@code kubectl get nodes -o yaml} prints it
     * @throws IllegalArgumentException listing all errors
     */
    public static List<Node> parseNodes(String text) {
        List<Node> manifests = NodeManifestParser.parse(text);
        NodeDefinition.of(manifests); // checks that there are enough addresses
        return manifests;
    }

    /** Creates nodes for a client that may impersonate them, such as an administrator's. */
    public static KubeletController withImpersonation(List<Node> manifests, ContainerRuntime runtime) {
        return new KubeletController(NodeDefinition.of(manifests), runtime, NodeIdentities.withImpersonation());
    }

    /** Creates nodes that authenticate with their own {@linkplain #nodeIdentities() tokens}. */
    public static KubeletController withTokens(List<Node> manifests, ContainerRuntime runtime) {
        List<NodeDefinition> all = NodeDefinition.of(manifests);
        return new KubeletController(
                all,
                runtime,
                NodeIdentities.withTokens(all.stream().map(NodeDefinition::name).toList()));
    }

    /** Returns the pools that have spare nodes. */
    public List<NodePool> pools() {
        return NodePool.groupIntoPools(nodeDefinitions.stream()
                .map(nodeDefinition -> nodeDefinition.initialNode("", runtime, Instant.EPOCH))
                .toList());
    }

    /** Makes a pool's node join the cluster within seconds. */
    public void join(String node) {
        joiningNodes.add(node);
        unjoinedNodes.remove(node);
    }

    /** Records that a pool's node has left, so that it can join again. */
    public void leave(String node) {
        unjoinedNodes.add(node);
    }

    boolean isUnjoined(String node) {
        return unjoinedNodes.contains(node);
    }

    public NodeIdentities nodeIdentities() {
        return nodeIdentities;
    }

    /** Returns whether the node has a simulated fault, or had one until now. */
    private static boolean hasFaultOrUnhealthyCondition(Node node) {
        return NodeFault.of(node) != NodeFault.NONE
                || node.getStatus() != null
                        && node.getStatus().getConditions().stream()
                                .anyMatch(each -> each.getType().equals("Ready") != "True".equals(each.getStatus()));
    }

    /**
     * Describes the nodes that have not yet registered with this process's kubelet endpoint. Only the leader registers
     * nodes, possibly from other manifests, so any node suffices on a standby.
     */
    private Optional<String> describeUnregisteredNodes(
            Cache<Node> nodes, KubeletEndpoint kubeletEndpoint, boolean leading) {
        if (!leading && nodes.size() > 0) {
            return Optional.empty();
        }
        List<String> names = nodeDefinitions.stream()
                .map(NodeDefinition::name)
                .filter(name -> !isUnjoined(name))
                .filter(name -> {
                    Optional<Node> node = nodes.get(new Key(null, name));
                    return !isUnresponsive(node)
                            && node.filter(kubeletEndpoint::isAdvertisedBy).isEmpty();
                })
                .toList();
        return names.stream()
                .findFirst()
                .map(first -> "Node " + first + (names.size() > 1 ? " and " + (names.size() - 1) + " more" : ""));
    }

    private static boolean isUnresponsive(Optional<Node> node) {
        return node.filter(existing -> NodeFault.of(existing) == NodeFault.KUBELET)
                .isPresent();
    }

    @Override
    public String name() {
        return "node";
    }

    @Override
    public Reconciler start(Cluster cluster) {
        Map<String, NodeDefinition> definitionsByName = new HashMap<>();
        nodeDefinitions.forEach(nodeDefinition -> definitionsByName.put(nodeDefinition.name(), nodeDefinition));
        Predicate<Pod> isLocal =
                pod -> definitionsByName.containsKey(pod.getSpec().getNodeName());
        Cache<Pod> pods = cluster.watch(Pod.class, pod -> isLocal.test(pod) ? Key.of(pod) : null);
        Cache<Node> nodes = cluster.watch(
                Node.class,
                node -> definitionsByName.containsKey(node.getMetadata().getName())
                                && hasFaultOrUnhealthyCondition(node)
                        ? Key.of(node)
                        : null);
        NodeClients clients = new NodeClients(cluster, nodeIdentities);
        KubeletEndpoint kubeletEndpoint = KubeletEndpoint.open(cluster, clients, runtime, pods, isLocal);
        NodeHeartbeats heartbeat =
                new NodeHeartbeats(cluster, clients, nodes, runtime, kubeletEndpoint, definitionsByName.size());
        PodSynchronizer podSynchronizer =
                new PodSynchronizer(cluster, clients::forNode, runtime, new PvcMounts(cluster)::mountAll);
        PodIpAllocator addresses = new PodIpAllocator(definitionsByName, pods);
        PodAdmitter podAdmitter = new PodAdmitter(pods, nodes);
        EvictionManager evictions = new EvictionManager(
                pods,
                podSynchronizer,
                addresses,
                () -> kubeletEndpoint.podAccess().resourceUsage());
        definitionsByName.keySet().forEach(name -> cluster.enqueue(new Key(null, name)));
        ControlPlaneCluster.of(cluster)
                .addStartupCheck(() -> describeUnregisteredNodes(nodes, kubeletEndpoint, cluster.isLeading()));
        return key -> {
            NodeDefinition nodeDefinition = key.namespace() == null ? definitionsByName.get(key.name()) : null;
            if (nodeDefinition == null) {
                return pods.get(key)
                        .filter(isLocal)
                        .map(pod -> isUnresponsive(
                                        nodes.get(new Key(null, pod.getSpec().getNodeName())))
                                ? Result.requeueAfter(JOIN_POLL_INTERVAL)
                                : podAdmitter
                                        .admit(pod)
                                        .map(rejection -> evictions.preemptFor(pod, podAdmitter.computeShortfall(pod))
                                                ? Result.requeueAfter(PREEMPTION_POLL_INTERVAL)
                                                : podSynchronizer.reject(pod, rejection))
                                        .orElseGet(() -> podSynchronizer.sync(pod, addresses.allocate(pod))))
                        .orElse(Result.done());
            }
            if (joiningNodes.remove(nodeDefinition.name())) {
                heartbeat.markUnregistered(nodeDefinition); // it may have been deleted
            }
            if (isUnjoined(nodeDefinition.name()) && nodes.get(key).isEmpty()) {
                heartbeat.markUnregistered(nodeDefinition);
                return Result.requeueAfter(JOIN_POLL_INTERVAL);
            }
            Result next = heartbeat.sendHeartbeat(nodeDefinition);
            nodes.get(key).ifPresent(node -> evictions.relievePressure(node, cluster.now()));
            return next;
        };
    }
}
