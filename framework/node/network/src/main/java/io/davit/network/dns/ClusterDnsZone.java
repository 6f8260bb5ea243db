package io.davit.network.dns;

import io.davit.model.name.Ip;
import io.davit.network.dns.DnsResponse.Outcome;
import io.davit.network.service.Frontend;
import io.davit.network.state.IpAddresses;
import io.davit.network.state.NetworkState;
import io.davit.operator.cache.Key;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPort;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Resolves cluster DNS names as CoreDNS does.
 *
 * @see <a href="https://github.com/kubernetes/dns/blob/master/docs/specification.md">DNS-based service discovery</a>
 */
public final class ClusterDnsZone {

    public static final String CLUSTER_DOMAIN = "cluster.local";

    /** The cluster DNS Service. */
    public static final Key DNS_SERVICE_KEY = new Key("kube-system", "kube-dns");

    private static final String ZONE_APEX = CLUSTER_DOMAIN + ".";
    private static final String SCHEMA_VERSION = "1.1.0";

    private final NetworkState networkState;

    public ClusterDnsZone(NetworkState networkState) {
        this.networkState = networkState;
    }

    /** Resolves a name, with or without a trailing dot. */
    public DnsResponse resolve(String name, RecordType type) {
        String full = name.toLowerCase(Locale.ROOT) + (name.endsWith(".") ? "" : ".");
        if (ReverseNames.isReverseName(full)) {
            return resolvePtr(full, type);
        }
        if (!full.equals(ZONE_APEX) && !full.endsWith("." + ZONE_APEX)) {
            return DnsResponse.OUT_OF_ZONE;
        }
        String rest = full.substring(0, full.length() - ZONE_APEX.length());
        List<String> labels = rest.isEmpty() ? List.of() : Arrays.asList(rest.split("\\."));
        return labels.isEmpty() ? resolveApex(type) : resolveInZone(full, labels.reversed(), type);
    }

    private static DnsResponse resolveApex(RecordType type) {
        return filterByType(
                List.of(
                        new DnsRecord.Soa(ZONE_APEX, "ns.dns." + ZONE_APEX, "hostmaster." + ZONE_APEX),
                        new DnsRecord.Ns(ZONE_APEX, "ns.dns." + ZONE_APEX)),
                type);
    }

    /**
     * @param labels the name's labels, from right to left
     */
    private DnsResponse resolveInZone(String name, List<String> labels, RecordType type) {
        return switch (labels.getFirst()) {
            case "svc" -> resolveServiceName(name, labels, type);
            case "pod" -> resolvePodName(name, labels, type);
            case "dns-version" ->
                labels.size() == 1
                        ? filterByType(List.of(new DnsRecord.Txt(name, SCHEMA_VERSION)), type)
                        : DnsResponse.NXDOMAIN;
            case "dns" ->
                labels.equals(List.of("dns", "ns"))
                        ? filterByType(
                                networkState
                                        .service(DNS_SERVICE_KEY)
                                        .map(IpAddresses::clusterIps)
                                        .map(ips -> addressRecords(name, ips))
                                        .orElse(List.of()),
                                type)
                        : labels.size() == 1 ? DnsResponse.EMPTY : DnsResponse.NXDOMAIN;
            default -> DnsResponse.NXDOMAIN;
        };
    }

    private DnsResponse resolvePodName(String name, List<String> labels, RecordType type) {
        if (labels.size() < 3) {
            return labels.size() == 1 || networkState.hasNamespace(labels.get(1))
                    ? DnsResponse.EMPTY
                    : DnsResponse.NXDOMAIN;
        }
        Ip ip = labels.size() == 3 && networkState.hasNamespace(labels.get(1)) ? parseDashedIp(labels.get(2)) : null;
        return ip == null
                ? DnsResponse.NXDOMAIN
                : filterByType(List.of(new DnsRecord.Address(name, ip.toString())), type);
    }

    private static @Nullable Ip parseDashedIp(String text) {
        Ip ipv4 = Ip.strict(text.replace('-', '.'));
        return ipv4 != null ? ipv4 : Ip.strict(text.replace('-', ':'));
    }

    private DnsResponse resolveServiceName(String name, List<String> labels, RecordType type) {
        if (labels.size() < 3) {
            return labels.size() == 1 || networkState.hasNamespace(labels.get(1))
                    ? DnsResponse.EMPTY
                    : DnsResponse.NXDOMAIN;
        }
        Service service =
                networkState.service(new Key(labels.get(1), labels.get(2))).orElse(null);
        if (service == null || labels.size() > 5) {
            return DnsResponse.NXDOMAIN;
        }
        boolean port = labels.size() == 5
                && labels.get(3).startsWith("_")
                && labels.get(4).startsWith("_");
        if (labels.size() == 5 && !port) {
            return DnsResponse.NXDOMAIN;
        }
        if (Frontend.isAlias(service)) {
            return labels.size() == 3 ? resolveExternalName(name, service, type) : DnsResponse.NXDOMAIN;
        }
        String host = labels.size() == 4 ? labels.get(3) : "";
        PortName portName =
                port ? new PortName(labels.get(4).substring(1), labels.get(3).substring(1)) : new PortName("", "");
        List<SrvTarget> targets = Frontend.isHeadless(service) || !host.isEmpty()
                ? endpointTargets(service, host, portName)
                : serviceTargets(service, portName);
        return targets.isEmpty() ? DnsResponse.NXDOMAIN : responseForTargets(name, targets, type);
    }

    private DnsResponse resolveExternalName(String name, Service service, RecordType type) {
        String target = service.getSpec().getExternalName()
                + (service.getSpec().getExternalName().endsWith(".") ? "" : ".");
        List<DnsRecord> records = new ArrayList<>(List.of(new DnsRecord.Cname(name, target)));
        if (!type.matches(records.getFirst())) {
            return DnsResponse.EMPTY;
        }
        boolean followAlias =
                type != RecordType.CNAME && !target.equalsIgnoreCase(name) && isNonExternalNameService(target);
        if (followAlias) {
            records.addAll(resolve(target, type).records());
        }
        return new DnsResponse(Outcome.KNOWN, records, List.of());
    }

    /** Returns whether the name is that of a Service other than an ExternalName, whose chains could loop. */
    private boolean isNonExternalNameService(String name) {
        return parseServiceKey(name)
                .flatMap(networkState::service)
                .filter(service -> !Frontend.isAlias(service))
                .isPresent();
    }

    /** The port part of an SRV name. Empty parts match anything. */
    private record PortName(String name, String protocol) {

        boolean matches(@Nullable String otherName, @Nullable String otherProtocol) {
            return (name.isEmpty() || name.equalsIgnoreCase(otherName))
                    && (protocol.isEmpty()
                            || protocol.equalsIgnoreCase(Objects.requireNonNullElse(otherProtocol, "TCP")));
        }
    }

    /** An address and port, with their SRV target name. */
    private record SrvTarget(String host, String address, int port) {}

    private static List<SrvTarget> serviceTargets(Service service, PortName portName) {
        String host = fqdn(Key.of(service));
        List<SrvTarget> targets = new ArrayList<>();
        for (ServicePort port : service.getSpec().getPorts()) {
            if (portName.matches(port.getName(), port.getProtocol())) {
                IpAddresses.clusterIps(service).forEach(ip -> targets.add(new SrvTarget(host, ip, port.getPort())));
            }
        }
        return targets;
    }

    private List<SrvTarget> endpointTargets(Service service, String host, PortName portName) {
        List<SrvTarget> targets = new ArrayList<>();
        for (EndpointSlice slice : networkState.slicesOf(Key.of(service))) {
            for (Endpoint endpoint : slice.getEndpoints()) {
                if (isReady(endpoint)) {
                    endpoint.getAddresses().stream()
                            .filter(ip -> host.isEmpty() || host.equalsIgnoreCase(endpointHostname(endpoint, ip)))
                            .forEach(ip -> targets.addAll(srvTargets(service, slice, endpoint, ip, portName)));
                }
            }
        }
        return targets;
    }

    private static List<SrvTarget> srvTargets(
            Service service, EndpointSlice slice, Endpoint endpoint, String ip, PortName portName) {
        String host = endpointHostname(endpoint, ip) + "." + fqdn(Key.of(service));
        if (slice.getPorts().isEmpty() && portName.name().isEmpty()) {
            return List.of(new SrvTarget(host, ip, 0));
        }
        return slice.getPorts().stream()
                .filter(port -> portName.matches(port.getName(), port.getProtocol()))
                .map(EndpointPort::getPort)
                .map(port -> new SrvTarget(host, ip, Objects.requireNonNullElse(port, 0)))
                .toList();
    }

    private static boolean isReady(Endpoint endpoint) {
        return endpoint.getConditions() == null
                || !Boolean.FALSE.equals(endpoint.getConditions().getReady());
    }

    private static String endpointHostname(Endpoint endpoint, String ip) {
        String hostname = endpoint.getHostname();
        return hostname != null && !hostname.isEmpty()
                ? hostname
                : ip.replace('.', '-').replace(':', '-');
    }

    private static DnsResponse responseForTargets(String name, List<SrvTarget> targets, RecordType type) {
        if (type != RecordType.SRV) {
            Set<String> ips = new LinkedHashSet<>();
            targets.forEach(target -> ips.add(target.address()));
            return filterByType(addressRecords(name, ips), type);
        }
        Set<DnsRecord> records = new LinkedHashSet<>();
        Set<DnsRecord> hosts = new LinkedHashSet<>();
        int weight = Math.max(1, 100 / targets.size());
        for (SrvTarget target : targets) {
            if (target.port() > 0) {
                records.add(new DnsRecord.Srv(name, weight, target.port(), target.host()));
                hosts.add(new DnsRecord.Address(target.host(), target.address()));
            }
        }
        return new DnsResponse(Outcome.KNOWN, List.copyOf(records), List.copyOf(hosts));
    }

    private DnsResponse resolvePtr(String name, RecordType type) {
        Ip ip = ReverseNames.parse(name);
        if (ip == null) {
            return DnsResponse.OUT_OF_ZONE;
        }
        String address = ip.toString();
        List<DnsRecord> records = new ArrayList<>();
        networkState.servicesAt(address).stream()
                .filter(service -> IpAddresses.clusterIps(service).contains(address))
                .forEach(service -> records.add(new DnsRecord.Ptr(name, fqdn(Key.of(service)))));
        if (records.isEmpty()) {
            for (EndpointSlice slice : networkState.slicesWith(address)) {
                Key service = NetworkState.serviceKey(slice).orElse(null);
                if (service != null) {
                    slice.getEndpoints().stream()
                            .filter(each -> each.getAddresses().contains(address))
                            .forEach(each -> records.add(
                                    new DnsRecord.Ptr(name, endpointHostname(each, address) + "." + fqdn(service))));
                }
            }
        }
        return records.isEmpty()
                ? DnsResponse.NXDOMAIN
                : filterByType(records.stream().distinct().toList(), type);
    }

    private static List<DnsRecord> addressRecords(String name, Collection<String> ips) {
        return ips.stream()
                .map(ip -> (DnsRecord) new DnsRecord.Address(name, ip))
                .toList();
    }

    private static DnsResponse filterByType(List<DnsRecord> records, RecordType type) {
        return new DnsResponse(
                Outcome.KNOWN, records.stream().filter(type::matches).toList(), List.of());
    }

    /** Returns the Service's fully qualified name, such as {@code db.shop.svc.cluster.local.} */
    public static String fqdn(Key service) {
        return service.name() + "." + service.namespace() + ".svc." + ZONE_APEX;
    }

    /** Returns the Service that a Service or endpoint name refers to, whether or not it exists. */
    public static Optional<Key> parseServiceKey(String name) {
        String full = name.toLowerCase(Locale.ROOT) + (name.endsWith(".") ? "" : ".");
        if (!full.endsWith(".svc." + ZONE_APEX)) {
            return Optional.empty();
        }
        List<String> labels = Arrays.asList(full.substring(0, full.length() - ".svc.".length() - ZONE_APEX.length())
                        .split("\\."))
                .reversed();
        return labels.size() < 2 ? Optional.empty() : Optional.of(new Key(labels.getFirst(), labels.get(1)));
    }
}
