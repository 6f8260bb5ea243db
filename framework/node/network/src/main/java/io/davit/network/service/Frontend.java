package io.davit.network.service;

import io.davit.network.state.IpAddresses;
import io.davit.operator.cache.Key;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A Service port for one IP family, like kube-proxy's {@code ServicePort}.
 *
 * @param six whether the family is IPv6
 */
public record Frontend(Service service, ServicePort port, boolean six) {

    private static final String LOCAL_TRAFFIC_POLICY = "Local";
    private static final int DEFAULT_AFFINITY_TIMEOUT_SECONDS = 10_800;

    /** Returns the ports that kube-proxy programs; none for a headless or ExternalName Service. */
    public static List<Frontend> of(Service service) {
        List<Frontend> all = new ArrayList<>();
        if (!isAlias(service) && !isHeadless(service)) {
            for (ServicePort port : service.getSpec().getPorts()) {
                for (String family : ipFamilies(service)) {
                    all.add(new Frontend(service, port, family.equals("IPv6")));
                }
            }
        }
        return all;
    }

    public static boolean isHeadless(Service service) {
        return "None".equals(service.getSpec().getClusterIP());
    }

    /** Returns whether the Service has the type ExternalName. */
    public static boolean isAlias(Service service) {
        return "ExternalName".equals(service.getSpec().getType());
    }

    private static List<String> ipFamilies(Service service) {
        List<String> families = service.getSpec().getIpFamilies();
        if (families != null && !families.isEmpty()) {
            return families;
        }
        return List.of(IpAddresses.clusterIps(service).stream().allMatch(Frontend::isIpv6) ? "IPv6" : "IPv4");
    }

    static boolean isIpv6(String address) {
        return address.indexOf(':') >= 0;
    }

    public Key key() {
        return Key.of(service);
    }

    /** Returns the port's name, which may be empty if the Service has only one port. */
    public String portName() {
        return Objects.requireNonNullElse(port.getName(), "");
    }

    /** Returns {@code TCP}, {@code UDP} or {@code SCTP}. */
    public String protocol() {
        return protocolOrDefault(port.getProtocol());
    }

    static String protocolOrDefault(@Nullable String protocol) {
        return Objects.requireNonNullElse(protocol, "TCP");
    }

    /** Returns the name that kube-proxy uses, such as {@code shop/db:pg}. */
    public String name() {
        return key() + (portName().isEmpty() ? "" : ":" + portName());
    }

    public List<String> clusterIps() {
        return filterByFamily(IpAddresses.clusterIps(service));
    }

    /** Returns the cluster, external and load balancer IPs. */
    public List<String> addresses() {
        return Stream.of(clusterIps(), externalIps(), loadBalancerIps())
                .flatMap(List::stream)
                .toList();
    }

    List<String> externalIps() {
        return filterByFamily(IpAddresses.externalIps(service));
    }

    List<String> loadBalancerIps() {
        return filterByFamily(IpAddresses.loadBalancerVips(service));
    }

    private List<String> filterByFamily(Collection<String> addresses) {
        return addresses.stream().filter(each -> isIpv6(each) == six).toList();
    }

    /** Returns the node port, or 0 if there is none. */
    public int nodePort() {
        return Objects.requireNonNullElse(port.getNodePort(), 0);
    }

    boolean isExternallyAccessible() {
        return nodePort() > 0 || !externalIps().isEmpty() || !loadBalancerIps().isEmpty();
    }

    boolean isInternalPolicyLocal() {
        return LOCAL_TRAFFIC_POLICY.equals(service.getSpec().getInternalTrafficPolicy());
    }

    boolean isExternalPolicyLocal() {
        return LOCAL_TRAFFIC_POLICY.equals(service.getSpec().getExternalTrafficPolicy());
    }

    /** Returns the session affinity timeout in seconds, or 0 without affinity. */
    public int affinity() {
        if (!"ClientIP".equals(service.getSpec().getSessionAffinity())) {
            return 0;
        }
        var settings = service.getSpec().getSessionAffinityConfig();
        return settings == null
                        || settings.getClientIP() == null
                        || settings.getClientIP().getTimeoutSeconds() == null
                ? DEFAULT_AFFINITY_TIMEOUT_SECONDS
                : settings.getClientIP().getTimeoutSeconds();
    }

    /** Returns the load balancer's allowed source ranges; empty allows all. */
    List<String> sourceRanges() {
        return IpAddresses.loadBalancerSourceRanges(service).stream()
                .filter(each -> isIpv6(each) == six)
                .toList();
    }
}
