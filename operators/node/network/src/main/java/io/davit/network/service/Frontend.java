package io.davit.network.service;

import io.davit.network.state.Addresses;
import io.davit.operator.runtime.watch.Key;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A port of a Service as nodes know it: once for each address family.
 *
 * @param six whether the family is IPv6
 */
public record Frontend(Service service, ServicePort port, boolean six) {

    private static final String LOCAL = "Local";
    private static final int AFFINITY = 10_800;

    /** All that nodes have rules for: none of a headless Service, or of one that is only another name. */
    public static List<Frontend> of(Service service) {
        List<Frontend> all = new ArrayList<>();
        if (!isAlias(service) && !isHeadless(service)) {
            for (ServicePort port : service.getSpec().getPorts()) {
                for (String family : families(service)) {
                    all.add(new Frontend(service, port, family.equals("IPv6")));
                }
            }
        }
        return all;
    }

    public static boolean isHeadless(Service service) {
        return "None".equals(service.getSpec().getClusterIP());
    }

    /** Whether it is of the type ExternalName. */
    public static boolean isAlias(Service service) {
        return "ExternalName".equals(service.getSpec().getType());
    }

    private static List<String> families(Service service) {
        List<String> families = service.getSpec().getIpFamilies();
        if (families != null && !families.isEmpty()) {
            return families;
        }
        return List.of(Addresses.ofCluster(service).stream().allMatch(Frontend::isSix) ? "IPv6" : "IPv4");
    }

    static boolean isSix(String address) {
        return address.indexOf(':') >= 0;
    }

    public Key key() {
        return Key.of(service);
    }

    /** Empty for the only port of a Service. */
    public String portName() {
        return Objects.requireNonNullElse(port.getName(), "");
    }

    /** {@code TCP}, {@code UDP} or {@code SCTP}. */
    public String protocol() {
        return protocol(port.getProtocol());
    }

    static String protocol(@Nullable String written) {
        return Objects.requireNonNullElse(written, "TCP");
    }

    /** As kube-proxy names it: {@code shop/db:pg}. */
    public String name() {
        return key() + (portName().isEmpty() ? "" : ":" + portName());
    }

    public List<String> clusterIps() {
        return ofFamily(Addresses.ofCluster(service));
    }

    List<String> externalIps() {
        return ofFamily(Addresses.external(service));
    }

    List<String> balancerIps() {
        return ofFamily(Addresses.ofBalancerOnNodes(service));
    }

    private List<String> ofFamily(Collection<String> addresses) {
        return addresses.stream().filter(each -> isSix(each) == six).toList();
    }

    /** 0 without one. */
    public int nodePort() {
        return Objects.requireNonNullElse(port.getNodePort(), 0);
    }

    boolean isReachableFromOutside() {
        return nodePort() > 0 || !externalIps().isEmpty() || !balancerIps().isEmpty();
    }

    boolean staysOnNodeInside() {
        return LOCAL.equals(service.getSpec().getInternalTrafficPolicy());
    }

    boolean staysOnNodeFromOutside() {
        return LOCAL.equals(service.getSpec().getExternalTrafficPolicy());
    }

    /** For how many seconds a client keeps its endpoint; 0 if each connection may get another. */
    public int affinity() {
        if (!"ClientIP".equals(service.getSpec().getSessionAffinity())) {
            return 0;
        }
        var settings = service.getSpec().getSessionAffinityConfig();
        return settings == null
                        || settings.getClientIP() == null
                        || settings.getClientIP().getTimeoutSeconds() == null
                ? AFFINITY
                : settings.getClientIP().getTimeoutSeconds();
    }

    /** Whom the load balancer's addresses serve; empty for everybody. */
    List<String> sourceRanges() {
        List<String> ranges = service.getSpec().getLoadBalancerSourceRanges();
        return ranges == null
                ? List.of()
                : ranges.stream()
                        .map(String::strip)
                        .filter(each -> isSix(each) == six)
                        .toList();
    }
}
