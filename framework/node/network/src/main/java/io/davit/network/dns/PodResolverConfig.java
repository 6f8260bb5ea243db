package io.davit.network.dns;

import io.davit.network.dns.DnsResponse.Outcome;
import io.davit.network.state.IpAddresses;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodDNSConfig;
import io.fabric8.kubernetes.api.model.PodDNSConfigOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A pod's resolver configuration, as in its {@code /etc/resolv.conf}.
 *
 * @param usesClusterDns whether it uses the cluster DNS
 * @param ndots {@code ndots}: a name with fewer dots is tried with the search domains first
 * @see <a href="https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/">DNS for Services and pods</a>
 */
public record PodResolverConfig(boolean usesClusterDns, List<String> searches, int ndots) {

    private static final int DEFAULT_NDOTS = 5;

    public static PodResolverConfig of(Pod pod) {
        String policy = Objects.requireNonNullElse(pod.getSpec().getDnsPolicy(), "ClusterFirst");
        boolean clusterFirst = switch (policy) {
            case "ClusterFirst" -> !IpAddresses.isHostNetwork(pod);
            case "ClusterFirstWithHostNet" -> true;
            default -> false;
        };
        List<String> searches = new ArrayList<>();
        if (clusterFirst) {
            String services = "svc." + ClusterDnsZone.CLUSTER_DOMAIN;
            searches.addAll(List.of(
                    pod.getMetadata().getNamespace() + "." + services, services, ClusterDnsZone.CLUSTER_DOMAIN));
        }
        PodDNSConfig config = pod.getSpec().getDnsConfig();
        if (config != null) {
            searches.addAll(config.getSearches());
        }
        // With dnsPolicy None the pod lists its own servers, which are assumed to be the cluster's.
        return new PodResolverConfig(
                clusterFirst || policy.equals("None"),
                searches.stream().distinct().toList(),
                resolveNdots(config, clusterFirst));
    }

    private static int resolveNdots(@Nullable PodDNSConfig config, boolean clusterFirst) {
        int defaultValue = clusterFirst ? DEFAULT_NDOTS : 1;
        return config == null
                ? defaultValue
                : config.getOptions().stream()
                        .filter(option -> "ndots".equals(option.getName()))
                        .map(PodDNSConfigOption::getValue)
                        .filter(value -> value != null && value.matches("[0-9]{1,3}"))
                        .map(Integer::valueOf)
                        .findFirst()
                        .orElse(defaultValue);
    }

    /** Returns the fully qualified names to try, in order. */
    public List<String> candidateNames(String name) {
        if (name.endsWith(".")) {
            return List.of(name);
        }
        Stream<String> searched = searches.stream().map(search -> name + "." + search + ".");
        Stream<String> absolute = Stream.of(name + ".");
        boolean complete = name.chars().filter(each -> each == '.').count() >= ndots;
        return (complete ? Stream.concat(absolute, searched) : Stream.concat(searched, absolute)).toList();
    }

    /**
     * The result of a lookup.
     *
     * @param name the fully qualified name that was found, or the last one tried
     * @param attemptCount the number of names tried
     * @param cnameTarget the external CNAME target, or an empty string
     */
    public record Resolution(
            Outcome outcome, String name, int attemptCount, List<String> addresses, String cnameTarget) {}

    /** Resolves a name. External names are only identified as external, not resolved. */
    public Resolution resolve(String name, ClusterDnsZone dnsZone) {
        List<String> candidates = candidateNames(name);
        int attempts = 0;
        String externalName = "";
        for (String candidate : candidates) {
            attempts++;
            DnsResponse aResponse = dnsZone.resolve(candidate, RecordType.A);
            if (aResponse.outcome() == Outcome.OUT_OF_ZONE) {
                externalName = externalName.isEmpty() ? candidate : externalName;
                continue;
            }
            List<DnsRecord> records = new ArrayList<>(aResponse.records());
            records.addAll(dnsZone.resolve(candidate, RecordType.AAAA).records());
            if (aResponse.outcome() == Outcome.KNOWN && !records.isEmpty()) {
                return toResolution(candidate, attempts, records);
            }
        }
        return externalName.isEmpty()
                ? new Resolution(Outcome.UNKNOWN, candidates.getLast(), attempts, List.of(), "")
                : new Resolution(Outcome.OUT_OF_ZONE, name.endsWith(".") ? name : name + ".", attempts, List.of(), "");
    }

    private static Resolution toResolution(String name, int attempts, List<DnsRecord> records) {
        List<String> addresses = new ArrayList<>();
        String target = "";
        for (DnsRecord record : records) {
            if (record instanceof DnsRecord.Address address) {
                addresses.add(address.address());
            } else if (record instanceof DnsRecord.Cname alias) {
                target = alias.target();
            }
        }
        return new Resolution(Outcome.KNOWN, name, attempts, addresses, addresses.isEmpty() ? target : "");
    }
}
