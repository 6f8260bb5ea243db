package io.davit.network.state;

import io.davit.model.name.Ip;
import io.fabric8.kubernetes.api.model.LoadBalancerIngress;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodIP;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Extracts the IP addresses of objects, in canonical form. */
public final class IpAddresses {

    private static final Set<String> NODE_ADDRESS_TYPES = Set.of("InternalIP", "ExternalIP");
    private static final String SOURCE_RANGES_ANNOTATION = "service.beta.kubernetes.io/load-balancer-source-ranges";

    private IpAddresses() {}

    /** Returns the distinct valid addresses, in canonical form. */
    private static Set<String> canonicalize(Stream<@Nullable String> candidates) {
        Set<String> addresses = new LinkedHashSet<>();
        candidates.forEach(text -> {
            Ip ip = text == null ? null : Ip.lenient(text);
            if (ip != null) {
                addresses.add(ip.toString());
            }
        });
        return addresses;
    }

    public static Set<String> ipsOf(Node node) {
        return node.getStatus() == null
                ? Set.of()
                : canonicalize(node.getStatus().getAddresses().stream()
                        .filter(each -> NODE_ADDRESS_TYPES.contains(each.getType()))
                        .map(each -> each.getAddress()));
    }

    /** Returns the pod's IPs, including its node's for a {@code hostNetwork} pod. */
    public static Set<String> ipsOf(Pod pod) {
        return pod.getStatus() == null
                ? Set.of()
                : canonicalize(Stream.concat(
                        Stream.of(pod.getStatus().getPodIP()),
                        pod.getStatus().getPodIPs().stream().map(PodIP::getIp)));
    }

    /** Returns the CIDRs that may use a load balancer, from the field or else from the annotation; empty allows all. */
    public static List<String> loadBalancerSourceRanges(Service service) {
        List<String> field = service.getSpec().getLoadBalancerSourceRanges();
        Stream<String> ranges = field != null && !field.isEmpty()
                ? field.stream()
                : Stream.ofNullable(service.getMetadata().getAnnotations())
                        .flatMap(all -> Stream.of(
                                all.getOrDefault(SOURCE_RANGES_ANNOTATION, "").split(",")));
        return ranges.map(String::strip).filter(range -> !range.isEmpty()).toList();
    }

    public static boolean isHostNetwork(Pod pod) {
        return Boolean.TRUE.equals(pod.getSpec().getHostNetwork());
    }

    /** Returns whether the pod has succeeded or failed, so that its IP may have been reassigned. */
    public static boolean isTerminal(Pod pod) {
        return pod.getStatus() != null
                && ("Succeeded".equals(pod.getStatus().getPhase())
                        || "Failed".equals(pod.getStatus().getPhase()));
    }

    /** Returns the cluster IPs; none for a headless Service. */
    public static Set<String> clusterIps(Service service) {
        List<String> all = service.getSpec().getClusterIPs();
        return canonicalize(
                all == null || all.isEmpty() ? Stream.of(service.getSpec().getClusterIP()) : all.stream());
    }

    public static Set<String> externalIps(Service service) {
        List<String> all = service.getSpec().getExternalIPs();
        return all == null ? Set.of() : canonicalize(all.stream());
    }

    /** Returns the Service's load balancer IPs. */
    public static Set<String> loadBalancerIps(Service service) {
        return canonicalize(loadBalancerIngresses(service).map(LoadBalancerIngress::getIp));
    }

    /** Returns the load balancer IPs that nodes route directly, bypassing the load balancer. */
    public static Set<String> loadBalancerVips(Service service) {
        return canonicalize(loadBalancerIngresses(service)
                .filter(each -> !"Proxy".equals(each.getIpMode()))
                .map(LoadBalancerIngress::getIp));
    }

    private static Stream<LoadBalancerIngress> loadBalancerIngresses(Service service) {
        return service.getStatus() == null || service.getStatus().getLoadBalancer() == null
                ? Stream.empty()
                : service.getStatus().getLoadBalancer().getIngress().stream();
    }

    static String nodePortIndexKey(int port) {
        return "port " + port;
    }

    static String serviceNameIndexKey(String service) {
        return "name " + service;
    }

    static String hostNetworkIndexKey(String node) {
        return "node " + node;
    }

    static Set<String> serviceIndexKeys(Service service) {
        Set<String> terms = new LinkedHashSet<>(clusterIps(service));
        terms.addAll(externalIps(service));
        terms.addAll(loadBalancerIps(service));
        terms.add(serviceNameIndexKey(service.getMetadata().getName()));
        service.getSpec().getPorts().stream()
                .map(ServicePort::getNodePort)
                .filter(port -> port != null && port > 0)
                .forEach(port -> terms.add(nodePortIndexKey(port)));
        return terms;
    }

    static Set<String> podIndexKeys(Pod pod) {
        Set<String> terms = new LinkedHashSet<>();
        if (!isTerminal(pod)) {
            terms.addAll(
                    isHostNetwork(pod)
                            ? Set.of(hostNetworkIndexKey(pod.getSpec().getNodeName()))
                            : ipsOf(pod));
        }
        terms.add(pod.getMetadata().getNamespace());
        return terms;
    }

    static Set<String> sliceIndexKeys(EndpointSlice slice) {
        Set<String> terms = canonicalize(
                slice.getEndpoints().stream().map(each -> each.getAddresses()).flatMap(Collection::stream));
        NetworkState.serviceKey(slice).ifPresent(service -> terms.add(service.toString()));
        return terms;
    }
}
