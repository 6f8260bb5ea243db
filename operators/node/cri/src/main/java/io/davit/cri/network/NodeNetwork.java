package io.davit.cri.network;

import io.davit.cri.api.CriClient;
import io.davit.cri.linux.HostInfo;
import io.davit.cri.linux.NodeException;
import io.davit.cri.linux.ResolvConf;
import io.davit.cri.settings.NodeSettings;
import io.davit.dns.PodDns;
import io.davit.model.name.Cidr;
import io.davit.model.name.Ip;
import io.davit.network.policy.AllowedTraffic;
import io.davit.network.policy.Direction;
import io.davit.network.service.NodeRules;
import io.davit.network.service.PortRules;
import io.davit.network.service.ServiceEndpoint;
import io.davit.network.service.UsableEndpoints;
import io.davit.network.service.Viewpoint;
import io.davit.network.state.IpAddresses;
import io.davit.network.state.NetworkInformers;
import io.davit.network.state.NetworkState;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller.Result;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodIP;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reconciles the node's network with the cluster's objects. Rules and routes survive a stop of the agent, so Services
 * keep working.
 */
public final class NodeNetwork implements AutoCloseable {

    /** The key under which the controller reconciles the network. */
    public static final Key KEY = new Key(null, "network");

    private static final List<Class<? extends HasMetadata>> WATCHED_KINDS =
            List.of(Namespace.class, Node.class, Pod.class, Service.class, EndpointSlice.class, NetworkPolicy.class);
    private static final Key API_SERVER = new Key("default", "kubernetes");
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(30);
    private static final int DNS_PORT = 53;
    private static final int DEFAULT_MTU = 1500;

    private final Cluster cluster;
    private final NodeSettings settings;
    private final CriClient cri;
    private final PacketFilter packetFilter = PacketFilter.detect();
    private final ConntrackCleaner conntrack = new ConntrackCleaner();
    private final Consumer<InetSocketAddress> onRelayAddress;
    private final NetworkInformers informers;
    private final Cache<NetworkPolicy> policies;

    /** The addresses of this node's sandboxes by pod UID, which are known before they appear in the pods' status. */
    private final Map<String, String> podAddresses = new ConcurrentHashMap<>();

    private volatile String gateway = "";
    private volatile String notReadyReason = "the node has no podCIDR yet";
    private @Nullable PodDns dns;
    private @Nullable ApiRelay relay;
    private @Nullable Map<String, String> routes;
    private Instant lastCheck = Instant.EPOCH;

    /** Must be called during controller startup. */
    public NodeNetwork(
            Cluster cluster, NodeSettings settings, CriClient cri, Consumer<InetSocketAddress> onRelayAddress) {
        this.cluster = cluster;
        this.settings = settings;
        this.cri = cri;
        this.onRelayAddress = onRelayAddress;
        this.informers = NetworkInformers.of(cluster, WATCHED_KINDS, new NetworkState());
        this.policies = cluster.watch(NetworkPolicy.class, any -> KEY);
        cluster.watch(Service.class, any -> KEY);
        cluster.watch(EndpointSlice.class, any -> KEY);
        cluster.watch(Node.class, any -> KEY);
        cluster.watch(Pod.class, any -> policies.size() == 0 ? null : KEY);
        cluster.watch(Namespace.class, any -> policies.size() == 0 ? null : KEY);
    }

    /** Removes the node's rules, routes and network files after its pods have been removed. */
    public static void remove(CriClient cri) throws IOException {
        PacketFilter.removeAll();
        NodeRoutes.syncRoutes(Map.of());
        NodeRoutes.removeGateway();
        new CniConfigWriter(cri).remove();
    }

    public NetworkState state() {
        return informers.state();
    }

    /** Returns why the pod network is not ready. */
    public Optional<String> notReadyReason() {
        return Optional.of(notReadyReason).filter(text -> !text.isEmpty());
    }

    /** Returns the address of the pods' DNS server. */
    public String dnsAddress() {
        return gateway;
    }

    /** Blocks until a new sandbox has its NetworkPolicies and access to DNS, so that no container runs without them. */
    public void awaitPodNetwork(Pod pod, String address) {
        String uid = pod.getMetadata().getUid();
        if (!address.equals(podAddresses.put(uid, address)) && (policies.size() > 0 || isFromOtherPlugin(address))) {
            try {
                reconcile();
            } catch (RuntimeException e) {
                podAddresses.remove(uid);
                throw e;
            }
        }
    }

    private boolean isFromOtherPlugin(String address) {
        Ip ip = Ip.strict(address);
        return ip != null
                && ip.isV4()
                && !address.equals(settings.address())
                && informers
                        .state()
                        .node(settings.name())
                        .map(NodeNetwork::podCidr)
                        .filter(range -> !range.contains(ip))
                        .isPresent();
    }

    /** Records that a pod's sandbox has released its address. */
    public void release(String uid) {
        podAddresses.remove(uid);
    }

    public synchronized Result reconcile() {
        NetworkState network = informers.state();
        Node node = network.node(settings.name()).orElse(null);
        Cidr range = node == null ? null : podCidr(node);
        if (node == null || range == null) {
            return Result.done();
        }
        try {
            if (dns == null) {
                setUpPodNetwork(range);
            }
            if (cluster.now().isAfter(lastCheck.plus(CHECK_INTERVAL))) {
                invalidateLostState();
            }
            syncRoutes(network);
            syncPacketFilter(network, node);
            notReadyReason = "";
        } catch (NodeException e) {
            notReadyReason = String.valueOf(e.getMessage());
            throw e;
        }
        return Result.requeueAfter(CHECK_INTERVAL);
    }

    private void setUpPodNetwork(Cidr range) {
        gateway = range.addressAt(1).toString();
        NodeRoutes.setGateway(gateway);
        try {
            int mtu = DEFAULT_MTU;
            Optional<NetworkInterface> hostInterface = HostInfo.interfaceOf(settings.address());
            if (hostInterface.isPresent()) {
                mtu = Math.min(hostInterface.get().getMTU(), DEFAULT_MTU);
            }
            new CniConfigWriter(cri)
                    .write(range.toString(), mtu, settings.directory().resolve("cni"));
            List<InetSocketAddress> upstream = ResolvConf.read(settings.resolvConf()).servers().stream()
                    .filter(server -> !server.equals(gateway))
                    .map(server -> new InetSocketAddress(server, DNS_PORT))
                    .toList();
            dns = PodDns.open(new InetSocketAddress(gateway, DNS_PORT), informers.state(), upstream);
        } catch (IOException e) {
            throw NodeException.of("cannot serve DNS at " + gateway + ":" + DNS_PORT, e);
        }
    }

    /**
     * Detects lost state so that it is rewritten: a firewall reload removes all tables, and a link that goes down loses
     * its routes.
     */
    private void invalidateLostState() {
        lastCheck = cluster.now();
        routes = null;
        packetFilter.invalidateIfFlushed();
        conntrack.requestRecheck();
    }

    private void syncRoutes(NetworkState network) {
        Map<String, String> desired = new TreeMap<>();
        for (Node other : network.nodes()) {
            Cidr range = podCidr(other);
            if (range != null && !other.getMetadata().getName().equals(settings.name())) {
                IpAddresses.ipsOf(other).stream()
                        .filter(NodeNetwork::isV4)
                        .findFirst()
                        .ifPresent(address -> desired.put(range.toString(), address));
            }
        }
        if (!desired.equals(routes)) {
            NodeRoutes.syncRoutes(desired);
            routes = desired;
        }
    }

    private void syncPacketFilter(NetworkState network, Node node) {
        NodeRules rules = new NodeRules(network, Viewpoint.of(node));
        List<PortRules> ports = new ArrayList<>();
        Set<String> clusterIps = new TreeSet<>();
        for (Service service : network.services()) {
            rules.forService(Key.of(service)).forEach(port -> ports.add(withRelay(port)));
            IpAddresses.clusterIps(service).stream().filter(NodeNetwork::isV4).forEach(clusterIps::add);
        }
        List<String> ranges = network.nodes().stream()
                .map(NodeNetwork::podCidr)
                .filter(Objects::nonNull)
                .map(Cidr::toString)
                .sorted()
                .toList();
        List<String> others = podAddresses.values().stream()
                .filter(this::isFromOtherPlugin)
                .distinct()
                .sorted()
                .toList();
        packetFilter.apply(new PacketFilterState(
                gateway, ranges, others, clusterIps, ports, policies.size() > 0 ? isolatedPods(network) : Map.of()));
        conntrack.clean(ports);
    }

    private Map<Direction, Map<String, List<AllowedTraffic>>> isolatedPods(NetworkState network) {
        Map<Direction, Map<String, List<AllowedTraffic>>> all = new EnumMap<>(Direction.class);
        List<Pod> pods = network.pods().stream()
                .filter(pod -> !IpAddresses.isFinished(pod) && !IpAddresses.isHostNetwork(pod))
                .map(this::withAddress)
                .toList();
        for (Direction direction : Direction.values()) {
            Map<String, List<AllowedTraffic>> isolated = new TreeMap<>();
            for (Pod pod : pods) {
                if (settings.name().equals(pod.getSpec().getNodeName())) {
                    AllowedTraffic.of(pod, direction, pods, network)
                            .ifPresent(allowed -> IpAddresses.ipsOf(pod).stream()
                                    .filter(NodeNetwork::isV4)
                                    .forEach(address -> isolated.put(address, allowed)));
                }
            }
            all.put(direction, isolated);
        }
        return all;
    }

    private Pod withAddress(Pod pod) {
        String address = podAddresses.get(pod.getMetadata().getUid());
        return address == null || IpAddresses.ipsOf(pod).contains(address)
                ? pod
                : new PodBuilder(pod)
                        .editOrNewStatus()
                        .withPodIP(address)
                        .withPodIPs(new PodIP(address))
                        .endStatus()
                        .build();
    }

    /** Adds the relay as the endpoint of an API server on loopback, which publishes no other. */
    private PortRules withRelay(PortRules port) {
        if (!port.frontend().key().equals(API_SERVER)
                || port.usableEndpoints().clusterEndpoints().stream()
                        .anyMatch(each -> !each.address().equals(gateway))) {
            return port;
        }
        try {
            if (relay == null) {
                relay = new ApiRelay(
                        gateway, URI.create(cluster.client().getConfiguration().getMasterUrl()));
                InetSocketAddress address = new InetSocketAddress(gateway, relay.port());
                // Publishing may call a webhook, which needs this network.
                Thread.ofVirtual().name("api-relay").start(() -> onRelayAddress.accept(address));
            }
        } catch (IOException e) {
            throw NodeException.of("cannot listen at " + gateway, e);
        }
        List<ServiceEndpoint> localEndpoints = List.of(
                new ServiceEndpoint(gateway, relay.port(), settings.name(), true, false, Set.of(), Set.of(), null));
        return new PortRules(port.frontend(), new UsableEndpoints(localEndpoints, localEndpoints, true, ""));
    }

    private static @Nullable Cidr podCidr(Node node) {
        return node.getSpec().getPodCIDRs().stream()
                .map(Cidr::strict)
                .filter(range -> range != null && range.isV4())
                .findFirst()
                .orElse(null);
    }

    private static boolean isV4(String address) {
        return !address.contains(":");
    }

    @Override
    public synchronized void close() throws IOException {
        if (dns != null) {
            dns.close();
        }
        if (relay != null) {
            relay.close();
        }
    }
}
