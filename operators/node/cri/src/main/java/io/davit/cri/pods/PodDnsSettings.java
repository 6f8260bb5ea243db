package io.davit.cri.pods;

import io.davit.cri.linux.HostInfo;
import io.davit.cri.linux.ResolvConf;
import io.davit.network.state.IpAddresses;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodDNSConfig;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Builds a pod's host name, hosts file and resolver configuration.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/">DNS for Services and Pods</a>
 */
record PodDnsSettings(Pod pod) {

    private static final String CLUSTER_DOMAIN = "cluster.local";
    private static final int MAX_HOSTNAME_LENGTH = 63;
    private static final int MAX_SERVERS = 3;

    /** Returns the host name; empty for a {@code hostNetwork} pod, which uses the node's. */
    String hostname() {
        if (IpAddresses.isHostNetwork(pod)) {
            return "";
        }
        return Boolean.TRUE.equals(pod.getSpec().getSetHostnameAsFQDN()) ? fqdn().orElse(shortName()) : shortName();
    }

    String hostsFile(String address) {
        StringBuilder hosts = new StringBuilder();
        if (IpAddresses.isHostNetwork(pod)) {
            hosts.append("# Kubernetes-managed hosts file (host network).\n")
                    .append(HostInfo.readFile("/etc/hosts"))
                    .append('\n');
        } else {
            hosts.append("""
                    # Kubernetes-managed hosts file.
                    127.0.0.1\tlocalhost
                    ::1\tlocalhost ip6-localhost ip6-loopback
                    fe00::0\tip6-localnet
                    fe00::0\tip6-mcastprefix
                    fe00::1\tip6-allnodes
                    fe00::2\tip6-allrouters
                    """);
            hosts.append(address)
                    .append('\t')
                    .append(fqdn().map(name -> name + "\t").orElse(""))
                    .append(shortName())
                    .append('\n');
        }
        if (!pod.getSpec().getHostAliases().isEmpty()) {
            hosts.append("\n# Entries added by HostAliases.\n");
        }
        pod.getSpec()
                .getHostAliases()
                .forEach(alias -> hosts.append(alias.getIp())
                        .append('\t')
                        .append(String.join("\t", alias.getHostnames()))
                        .append('\n'));
        return hosts.toString();
    }

    /** @param server the cluster's DNS server on this node */
    ResolvConf resolvConf(String server, ResolvConf node) {
        String policy = Objects.requireNonNullElse(pod.getSpec().getDnsPolicy(), "ClusterFirst");
        ResolvConf base;
        if (policy.equals("None")) {
            base = ResolvConf.EMPTY;
        } else if (policy.equals("Default") || (policy.equals("ClusterFirst") && IpAddresses.isHostNetwork(pod))) {
            base = IpAddresses.isHostNetwork(pod) ? node : replaceLoopbackServers(node, server);
        } else {
            List<String> clusterSearches = List.of(
                    pod.getMetadata().getNamespace() + ".svc." + CLUSTER_DOMAIN,
                    "svc." + CLUSTER_DOMAIN,
                    CLUSTER_DOMAIN);
            base = new ResolvConf(List.of(server), join(clusterSearches, node.searches()), List.of("ndots:5"));
        }
        PodDNSConfig more = Objects.requireNonNullElseGet(pod.getSpec().getDnsConfig(), PodDNSConfig::new);
        Map<String, String> options = new LinkedHashMap<>();
        base.options().forEach(option -> options.put(option.split(":")[0], option));
        more.getOptions()
                .forEach(option -> options.put(
                        option.getName(),
                        option.getName() + (option.getValue() == null ? "" : ":" + option.getValue())));
        return new ResolvConf(
                join(base.servers(), more.getNameservers()).stream()
                        .limit(MAX_SERVERS)
                        .toList(),
                join(base.searches(), more.getSearches()),
                List.copyOf(options.values()));
    }

    /**
     * Replaces loopback resolvers, such as systemd-resolved, which a pod cannot reach, with the node's DNS server,
     * which forwards to them.
     */
    private static ResolvConf replaceLoopbackServers(ResolvConf node, String server) {
        return new ResolvConf(
                node.servers().stream()
                        .map(each -> each.startsWith("127.") ? server : each)
                        .toList(),
                node.searches(),
                node.options());
    }

    private String shortName() {
        String name = Objects.requireNonNullElse(
                pod.getSpec().getHostname(), pod.getMetadata().getName());
        return name.length() <= MAX_HOSTNAME_LENGTH
                ? name
                : name.substring(0, MAX_HOSTNAME_LENGTH).replaceAll("[-.]+$", "");
    }

    private Optional<String> fqdn() {
        return Optional.ofNullable(pod.getSpec().getSubdomain())
                .map(subdomain -> String.join(
                        ".", shortName(), subdomain, pod.getMetadata().getNamespace(), "svc", CLUSTER_DOMAIN));
    }

    private static List<String> join(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }
}
