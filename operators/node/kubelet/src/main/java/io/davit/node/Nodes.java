package io.davit.node;

import io.davit.node.admission.Admission;
import io.davit.operator.runtime.controller.Cluster;
import io.davit.operator.runtime.controller.Controller;
import io.davit.operator.runtime.watch.Key;
import io.davit.operator.runtime.watch.Watched;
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
public final class Nodes implements Controller {

    /** The maximum number of nodes, limited by the address range. */
    public static final int MOST = AddressRange.MOST;

    /** The maximum delay until a node notices that it should join or has recovered. */
    private static final Duration JOINING = Duration.ofSeconds(5);

    /** The maximum delay until a node notices that preempted pods have terminated. */
    private static final Duration MAKING_ROOM = Duration.ofMillis(500);

    private final List<Machine> all;
    private final ContainerRuntime runtime;
    private final NodeAccounts accounts;

    /** The nodes that have not joined. */
    private final Set<String> waiting = ConcurrentHashMap.newKeySet();

    /** The nodes that were requested to join since their last heartbeat. */
    private final Set<String> joining = ConcurrentHashMap.newKeySet();

    private Nodes(List<Machine> all, ContainerRuntime runtime, NodeAccounts accounts) {
        this.all = all;
        this.runtime = runtime;
        this.accounts = accounts;
        all.stream()
                .filter(machine -> NodePool.isSpare(machine.manifest()))
                .forEach(machine -> waiting.add(machine.name()));
    }

    /** Returns default manifests for {@code node1}, {@code node2} and so on. */
    public static List<Node> alike(int count) {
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
    public static List<Node> read(String text) {
        List<Node> manifests = NodeFile.read(text);
        Machine.of(manifests); // checks that there are enough addresses
        return manifests;
    }

    /** Creates nodes for a client that may impersonate them, such as an administrator's. */
    public static Nodes impersonated(List<Node> manifests, ContainerRuntime runtime) {
        return new Nodes(Machine.of(manifests), runtime, NodeAccounts.impersonated());
    }

    /** Creates nodes that authenticate with their own {@linkplain #accounts() tokens}. */
    public static Nodes withTokens(List<Node> manifests, ContainerRuntime runtime) {
        List<Machine> all = Machine.of(manifests);
        return new Nodes(
                all,
                runtime,
                NodeAccounts.withTokens(all.stream().map(Machine::name).toList()));
    }

    /** Returns the pools that have spare nodes. */
    public List<NodePool> pools() {
        return NodePool.of(all.stream()
                .map(machine -> machine.register("", runtime, Instant.EPOCH))
                .toList());
    }

    /** Makes a pool's node join the cluster within seconds. */
    public void join(String node) {
        joining.add(node);
        waiting.remove(node);
    }

    /** Records that a pool's node has left, so that it can join again. */
    public void leave(String node) {
        waiting.add(node);
    }

    boolean isWaiting(String node) {
        return waiting.contains(node);
    }

    public NodeAccounts accounts() {
        return accounts;
    }

    /** Returns whether the node has a simulated fault, or had one until now. */
    private static boolean isTroubled(Node node) {
        return Trouble.of(node) != Trouble.NONE
                || node.getStatus() != null
                        && node.getStatus().getConditions().stream()
                                .anyMatch(each -> each.getType().equals("Ready") != "True".equals(each.getStatus()));
    }

    /**
     * Describes the nodes that have not yet registered with this process's kubelet endpoint. Only the leader registers
     * nodes, possibly from other manifests, so any node suffices on a standby.
     */
    private Optional<String> unregistered(Watched<Node> nodes, Front front, boolean leading) {
        if (!leading && nodes.size() > 0) {
            return Optional.empty();
        }
        List<String> names = all.stream()
                .map(Machine::name)
                .filter(name -> !isWaiting(name))
                .filter(name -> {
                    Optional<Node> node = nodes.get(new Key(null, name));
                    return !isSilent(node) && node.filter(front::isIn).isEmpty();
                })
                .toList();
        return names.stream()
                .findFirst()
                .map(first -> "Node " + first + (names.size() > 1 ? " and " + (names.size() - 1) + " more" : ""));
    }

    private static boolean isSilent(Optional<Node> node) {
        return node.filter(present -> Trouble.of(present) == Trouble.KUBELET).isPresent();
    }

    @Override
    public String name() {
        return "node";
    }

    @Override
    public Reconcile start(Cluster cluster) {
        Map<String, Machine> machines = new HashMap<>();
        all.forEach(machine -> machines.put(machine.name(), machine));
        Predicate<Pod> isHere = pod -> machines.containsKey(pod.getSpec().getNodeName());
        Watched<Pod> pods = cluster.watch(Pod.class, pod -> isHere.test(pod) ? Key.of(pod) : null);
        Watched<Node> nodes = cluster.watch(
                Node.class,
                node -> machines.containsKey(node.getMetadata().getName()) && isTroubled(node) ? Key.of(node) : null);
        NodeClients clients = new NodeClients(cluster, accounts);
        Front front = Front.open(cluster, clients, runtime, pods, isHere);
        Heartbeat heartbeat = new Heartbeat(cluster, clients, nodes, runtime, front, machines.size());
        Agent agent = new Agent(cluster, clients::of, runtime);
        AddressBook addresses = new AddressBook(machines, pods);
        Admission admission = new Admission(pods, nodes);
        Evictions evictions =
                new Evictions(pods, agent, addresses, () -> front.access().usage());
        machines.keySet().forEach(name -> cluster.wake(new Key(null, name)));
        cluster.addStartupCheck(() -> unregistered(nodes, front, cluster.isLeading()));
        return key -> {
            Machine machine = key.namespace() == null ? machines.get(key.name()) : null;
            if (machine == null) {
                return pods.get(key)
                        .filter(isHere)
                        .map(pod ->
                                isSilent(nodes.get(new Key(null, pod.getSpec().getNodeName())))
                                        ? Next.after(JOINING)
                                        : admission
                                                .check(pod)
                                                .map(rejection -> evictions.makeRoom(pod, admission.missing(pod))
                                                        ? Next.after(MAKING_ROOM)
                                                        : agent.reject(pod, rejection))
                                                .orElseGet(() -> agent.attend(pod, addresses.of(pod))))
                        .orElse(Next.change());
            }
            if (joining.remove(machine.name())) {
                heartbeat.forget(machine); // it may have been deleted
            }
            if (isWaiting(machine.name()) && nodes.get(key).isEmpty()) {
                heartbeat.forget(machine);
                return Next.after(JOINING);
            }
            Next next = heartbeat.beat(machine);
            nodes.get(key).ifPresent(node -> evictions.relieve(node, cluster.now()));
            return next;
        };
    }
}
