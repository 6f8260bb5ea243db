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
 * @param ofCluster whether it uses the cluster DNS
 * @param dots {@code ndots}: a name with fewer dots is tried with the search domains first
 * @see <a href="https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/">DNS for Services and pods</a>
 */
public record PodResolver(boolean ofCluster, List<String> searches, int dots) {

    private static final int DOTS = 5;

    public static PodResolver of(Pod pod) {
        String policy = Objects.requireNonNullElse(pod.getSpec().getDnsPolicy(), "ClusterFirst");
        boolean ofCluster = switch (policy) {
            case "ClusterFirst" -> !IpAddresses.sharesNodesNetwork(pod);
            case "ClusterFirstWithHostNet" -> true;
            default -> false;
        };
        List<String> searches = new ArrayList<>();
        if (ofCluster) {
            String services = "svc." + ClusterDnsZone.DOMAIN;
            searches.addAll(
                    List.of(pod.getMetadata().getNamespace() + "." + services, services, ClusterDnsZone.DOMAIN));
        }
        PodDNSConfig config = pod.getSpec().getDnsConfig();
        if (config != null) {
            searches.addAll(config.getSearches());
        }
        // With dnsPolicy None the pod lists its own servers, which are assumed to be the cluster's.
        return new PodResolver(
                ofCluster || policy.equals("None"), searches.stream().distinct().toList(), dots(config, ofCluster));
    }

    private static int dots(@Nullable PodDNSConfig config, boolean ofCluster) {
        int usual = ofCluster ? DOTS : 1;
        return config == null
                ? usual
                : config.getOptions().stream()
                        .filter(option -> "ndots".equals(option.getName()))
                        .map(PodDNSConfigOption::getValue)
                        .filter(value -> value != null && value.matches("[0-9]{1,3}"))
                        .map(Integer::valueOf)
                        .findFirst()
                        .orElse(usual);
    }

    /** Returns the fully qualified names to try, in order. */
    public List<String> candidates(String name) {
        if (name.endsWith(".")) {
            return List.of(name);
        }
        Stream<String> searched = searches.stream().map(search -> name + "." + search + ".");
        Stream<String> itself = Stream.of(name + ".");
        boolean complete = name.chars().filter(each -> each == '.').count() >= dots;
        return (complete ? Stream.concat(itself, searched) : Stream.concat(searched, itself)).toList();
    }

    /**
     * The result of a lookup.
     *
     * @param name the fully qualified name that was found, or the last one tried
     * @param tried the number of names tried
     * @param target the external CNAME target, or an empty string
     */
    public record Found(Outcome outcome, String name, int tried, List<String> addresses, String target) {}

    /** Resolves a name. External names are only identified as external, not resolved. */
    public Found find(String name, ClusterDnsZone names) {
        List<String> candidates = candidates(name);
        int tried = 0;
        String elsewhere = "";
        for (String candidate : candidates) {
            tried++;
            DnsResponse four = names.answer(candidate, RecordType.A);
            if (four.outcome() == Outcome.ELSEWHERE) {
                elsewhere = elsewhere.isEmpty() ? candidate : elsewhere;
                continue;
            }
            List<DnsRecord> records = new ArrayList<>(four.records());
            records.addAll(names.answer(candidate, RecordType.AAAA).records());
            if (four.outcome() == Outcome.KNOWN && !records.isEmpty()) {
                return found(candidate, tried, records);
            }
        }
        return elsewhere.isEmpty()
                ? new Found(Outcome.UNKNOWN, candidates.getLast(), tried, List.of(), "")
                : new Found(Outcome.ELSEWHERE, name.endsWith(".") ? name : name + ".", tried, List.of(), "");
    }

    private static Found found(String name, int tried, List<DnsRecord> records) {
        List<String> addresses = new ArrayList<>();
        String target = "";
        for (DnsRecord record : records) {
            if (record instanceof DnsRecord.Address address) {
                addresses.add(address.address());
            } else if (record instanceof DnsRecord.Alias alias) {
                target = alias.target();
            }
        }
        return new Found(Outcome.KNOWN, name, tried, addresses, addresses.isEmpty() ? target : "");
    }
}
