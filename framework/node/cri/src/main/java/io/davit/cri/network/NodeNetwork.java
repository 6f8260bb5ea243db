package io.davit.cri.network;

import io.davit.cri.api.CriClient;
import io.davit.cri.linux.HostInfo;
import io.davit.cri.linux.NodeException;
import io.davit.cri.linux.ResolvConf;
import io.davit.cri.settings.NodeSettings;
import io.davit.dns.NodeDnsServer;
import io.davit.model.name.Cidr;
import io.davit.model.name.Ip;
import io.davit.network.policy.AllowedTraffic;
import io.davit.network.policy.Direction;
import io.davit.network.service.NodeProxyRules;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reconciles the node's network with the cluster's objects. Rules and routes survive a stop of the agent, so Services
 * keep working.
 *
 * <p>The agent does the work of kube-proxy and of a network plugin, so that a node needs no further images. Pods are
 * routed instead of bridged, so every packet passes the rules without {@code br_netfilter}. Each change rewrites all
 * rules, which suits hundreds of Services.
 */
public final class NodeNetwork implements AutoCloseable {

    /** The key under which the controller reconciles the network. */
    public static final Key QUEUE_KEY = new Key(null, "network");

    private static final List<Class<? extends HasMetadata>> WATCHED_KINDS =
            List.of(Namespace.class, Node.class, Pod.class, Service.class, EndpointSlice.class, NetworkPolicy.class);
    private static final Key API_SERVER_SERVICE_KEY = new Key("default", "kubernetes");
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(30);
    static final int DNS_PORT = 53;
    private static final int DEFAULT_MTU = 1500;

    private final Cluster cluster;
    private final NodeSettings settings;
    private final CriClient cri;
    private final PacketFilter packetFilter = PacketFilter.detect();
    private final ConntrackCleaner conntrackCleaner = new ConntrackCleaner();
    private final PolicyCoverage policyCoverage;
    private final Consumer<InetSocketAddress> relayAddressListener;
    private final NetworkInformers informers;
    private final Cache<NetworkPolicy> policyCache;

    /** The addresses of this node's sandboxes by pod UID, which are known before they appear in the pods' status. */
    private final Map<String, String> podIpsByUid = new ConcurrentHashMap<>();

    private volatile String gatewayIp = "";
    private volatile String notReadyReason = "the node has no podCIDR yet";
    private @Nullable NodeDnsServer dns;
    private @Nullable ApiServerRelay apiRelay;
    private @Nullable Map<String, String> appliedRoutes;
    private Instant lastCheckTime = Instant.EPOCH;

    /** Must be called during controller startup. */
    public NodeNetwork(
            Cluster cluster, NodeSettings settings, CriClient cri, Consumer<InetSocketAddress> relayAddressListener) {
        this.cluster = cluster;
        this.settings = settings;
        this.cri = cri;
        this.policyCoverage = new PolicyCoverage(cluster.events());
        this.relayAddressListener = relayAddressListener;
        this.informers = NetworkInformers.of(cluster, WATCHED_KINDS, new NetworkState());
        this.policyCache = cluster.watch(NetworkPolicy.class, changed -> QUEUE_KEY);
        cluster.watch(Service.class, changed -> QUEUE_KEY);
        cluster.watch(EndpointSlice.class, changed -> QUEUE_KEY);
        cluster.watch(Node.class, changed -> QUEUE_KEY);
        cluster.watch(Pod.class, changed -> policyCache.size() == 0 ? null : QUEUE_KEY);
        cluster.watch(Namespace.class, changed -> policyCache.size() == 0 ? null : QUEUE_KEY);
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
        return gatewayIp;
    }

    /** Blocks until a new sandbox has its NetworkPolicies and access to DNS, so that no container runs without them. */
    public void awaitPodNetwork(Pod pod, String address) {
        String uid = pod.getMetadata().getUid();
        if (!address.equals(podIpsByUid.put(uid, address))
                && (policyCache.size() > 0 || isFromOtherCniPlugin(address))) {
            try {
                reconcile();
            } catch (RuntimeException e) {
                podIpsByUid.remove(uid);
                throw e;
            }
        }
    }

    private boolean isFromOtherCniPlugin(String address) {
        Ip ip = Ip.strict(address);
        return ip != null
                && ip.isV4()
                && !address.equals(settings.address())
                && informers
                        .state()
                        .node(settings.name())
                        .map(NodeNetwork::findIpv4PodCidr)
                        .filter(range -> !range.contains(ip))
                        .isPresent();
    }

    /** Records that a pod's sandbox has released its address. */
    public void releasePodIp(String uid) {
        podIpsByUid.remove(uid);
    }

    public synchronized Result reconcile() {
        NetworkState network = informers.state();
        Node node = network.node(settings.name()).orElse(null);
        Cidr range = node == null ? null : findIpv4PodCidr(node);
        if (node == null || range == null) {
            return Result.done();
        }
        try {
            if (dns == null) {
                setUpPodNetwork(range);
            }
            if (cluster.now().isAfter(lastCheckTime.plus(CHECK_INTERVAL))) {
                invalidateCachedRulesAndRoutes();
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
        gatewayIp = range.addressAt(1).toString();
        NodeRoutes.setGateway(gatewayIp);
        try {
            int mtu = DEFAULT_MTU;
            Optional<NetworkInterface> hostInterface = HostInfo.findInterfaceByAddress(settings.address());
            if (hostInterface.isPresent()) {
                mtu = Math.min(hostInterface.get().getMTU(), DEFAULT_MTU);
            }
            new CniConfigWriter(cri)
                    .write(range.toString(), mtu, settings.directory().resolve("cni"));
            List<InetSocketAddress> upstream = ResolvConf.read(settings.resolvConf()).nameservers().stream()
                    .filter(server -> !server.equals(gatewayIp))
                    .map(server -> new InetSocketAddress(server, DNS_PORT))
                    .toList();
            dns = NodeDnsServer.open(new InetSocketAddress(gatewayIp, DNS_PORT), informers.state(), upstream);
        } catch (IOException e) {
            throw NodeException.of("cannot serve DNS at " + gatewayIp + ":" + DNS_PORT, e);
        }
    }

    /**
     * Detects lost state so that it is rewritten: a firewall reload removes all tables, and a link that goes down loses
     * its routes.
     */
    private void invalidateCachedRulesAndRoutes() {
        lastCheckTime = cluster.now();
        appliedRoutes = null;
        packetFilter.invalidateIfFlushed();
        conntrackCleaner.requestRecheck();
        policyCoverage.requestRecheck();
    }

    private void syncRoutes(NetworkState network) {
        Map<String, String> desired = new TreeMap<>();
        for (Node other : network.nodes()) {
            Cidr range = findIpv4PodCidr(other);
            if (range != null && !other.getMetadata().getName().equals(settings.name())) {
                IpAddresses.ipsOf(other).stream()
                        .filter(NodeNetwork::isV4)
                        .findFirst()
                        .ifPresent(address -> desired.put(range.toString(), address));
            }
        }
        if (!desired.equals(appliedRoutes)) {
            NodeRoutes.syncRoutes(desired);
            appliedRoutes = desired;
        }
    }

    private void syncPacketFilter(NetworkState network, Node node) {
        NodeProxyRules rules = new NodeProxyRules(network, Viewpoint.of(node));
        List<PortRules> ports = new ArrayList<>();
        Set<String> clusterIps = new TreeSet<>();
        for (Service service : network.services()) {
            rules.forService(Key.of(service)).forEach(port -> ports.add(withApiRelayEndpoint(port)));
            IpAddresses.clusterIps(service).stream().filter(NodeNetwork::isV4).forEach(clusterIps::add);
        }
        List<String> ranges = network.nodes().stream()
                .map(NodeNetwork::findIpv4PodCidr)
                .filter(Objects::nonNull)
                .map(Cidr::toString)
                .sorted()
                .toList();
        List<String> others = podIpsByUid.values().stream()
                .filter(this::isFromOtherCniPlugin)
                .distinct()
                .sorted()
                .toList();
        Map<Direction, Map<String, List<AllowedTraffic>>> isolated =
                policyCache.size() > 0 ? computeIsolatedPods(network) : Map.of();
        packetFilter.apply(new PacketFilterState(gatewayIp, ranges, others, clusterIps, ports, isolated));
        conntrackCleaner.deleteStaleFlows(ports);
        policyCoverage.ensure(findPodsWithSandbox(
                network,
                isolated.values().stream()
                        .flatMap(each -> each.keySet().stream())
                        .collect(Collectors.toSet())));
    }

    /** Returns the pods whose sandboxes have these addresses. The address in a status may be that of a lost sandbox. */
    private Map<String, Pod> findPodsWithSandbox(NetworkState network, Set<String> addresses) {
        Map<String, Pod> found = new HashMap<>();
        if (!addresses.isEmpty()) {
            for (Pod pod : network.pods()) {
                String address = podIpsByUid.get(pod.getMetadata().getUid());
                if (address != null && addresses.contains(address)) {
                    found.put(address, pod);
                }
            }
        }
        return found;
    }

    private Map<Direction, Map<String, List<AllowedTraffic>>> computeIsolatedPods(NetworkState network) {
        Map<Direction, Map<String, List<AllowedTraffic>>> all = new EnumMap<>(Direction.class);
        List<Pod> pods = network.pods().stream()
                .filter(pod -> !IpAddresses.isTerminal(pod) && !IpAddresses.isHostNetwork(pod))
                .map(this::withSandboxIp)
                .toList();
        for (Direction direction : Direction.values()) {
            Map<String, List<AllowedTraffic>> isolated = new TreeMap<>();
            for (Pod pod : pods) {
                if (settings.name().equals(pod.getSpec().getNodeName())) {
                    AllowedTraffic.computeForPod(pod, direction, pods, network)
                            .ifPresent(allowed -> IpAddresses.ipsOf(pod).stream()
                                    .filter(NodeNetwork::isV4)
                                    .forEach(address -> isolated.put(address, allowed)));
                }
            }
            all.put(direction, isolated);
        }
        return all;
    }

    private Pod withSandboxIp(Pod pod) {
        String address = podIpsByUid.get(pod.getMetadata().getUid());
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
    private PortRules withApiRelayEndpoint(PortRules port) {
        if (!port.frontend().key().equals(API_SERVER_SERVICE_KEY)
                || port.usableEndpoints().clusterEndpoints().stream()
                        .anyMatch(each -> !each.address().equals(gatewayIp))) {
            return port;
        }
        try {
            if (apiRelay == null) {
                apiRelay = new ApiServerRelay(
                        gatewayIp,
                        URI.create(cluster.client().getConfiguration().getMasterUrl()));
                InetSocketAddress address = new InetSocketAddress(gatewayIp, apiRelay.port());
                // Publishing may call a webhook, which needs this network.
                Thread.ofVirtual().name("api-relay").start(() -> relayAddressListener.accept(address));
            }
        } catch (IOException e) {
            throw NodeException.of("cannot listen at " + gatewayIp, e);
        }
        List<ServiceEndpoint> localEndpoints = List.of(new ServiceEndpoint(
                gatewayIp, apiRelay.port(), settings.name(), true, false, Set.of(), Set.of(), null));
        return new PortRules(port.frontend(), new UsableEndpoints(localEndpoints, localEndpoints, true, ""));
    }

    private static @Nullable Cidr findIpv4PodCidr(Node node) {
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
        if (apiRelay != null) {
            apiRelay.close();
        }
    }
}
