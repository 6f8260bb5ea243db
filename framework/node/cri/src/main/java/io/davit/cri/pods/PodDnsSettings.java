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
    private static final int MAX_NAMESERVERS = 3;

    /** Returns the host name; empty for a {@code hostNetwork} pod, which uses the node's. */
    String hostname() {
        if (IpAddresses.isHostNetwork(pod)) {
            return "";
        }
        return Boolean.TRUE.equals(pod.getSpec().getSetHostnameAsFQDN())
                ? fqdn().orElse(shortHostname())
                : shortHostname();
    }

    String buildHostsFile(String address) {
        StringBuilder hosts = new StringBuilder();
        if (IpAddresses.isHostNetwork(pod)) {
            hosts.append("# Kubernetes-managed hosts file (host network).\n")
                    .append(HostInfo.readFileOrEmpty("/etc/hosts"))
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
                    .append(shortHostname())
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

    /** @param clusterDnsIp the cluster's DNS server on this node */
    ResolvConf buildResolvConf(String clusterDnsIp, ResolvConf nodeResolvConf) {
        String policy = Objects.requireNonNullElse(pod.getSpec().getDnsPolicy(), "ClusterFirst");
        ResolvConf base;
        if (policy.equals("None")) {
            base = ResolvConf.EMPTY;
        } else if (policy.equals("Default") || (policy.equals("ClusterFirst") && IpAddresses.isHostNetwork(pod))) {
            base = IpAddresses.isHostNetwork(pod)
                    ? nodeResolvConf
                    : replaceLoopbackServers(nodeResolvConf, clusterDnsIp);
        } else {
            List<String> clusterSearches = List.of(
                    pod.getMetadata().getNamespace() + ".svc." + CLUSTER_DOMAIN,
                    "svc." + CLUSTER_DOMAIN,
                    CLUSTER_DOMAIN);
            base = new ResolvConf(
                    List.of(clusterDnsIp),
                    concatDistinct(clusterSearches, nodeResolvConf.searches()),
                    List.of("ndots:5"));
        }
        PodDNSConfig dnsConfig = Objects.requireNonNullElseGet(pod.getSpec().getDnsConfig(), PodDNSConfig::new);
        Map<String, String> options = new LinkedHashMap<>();
        base.options().forEach(option -> options.put(option.split(":")[0], option));
        dnsConfig
                .getOptions()
                .forEach(option -> options.put(
                        option.getName(),
                        option.getName() + (option.getValue() == null ? "" : ":" + option.getValue())));
        return new ResolvConf(
                concatDistinct(base.nameservers(), dnsConfig.getNameservers()).stream()
                        .limit(MAX_NAMESERVERS)
                        .toList(),
                concatDistinct(base.searches(), dnsConfig.getSearches()),
                List.copyOf(options.values()));
    }

    /**
     * Replaces loopback resolvers, such as systemd-resolved, which a pod cannot reach, with the node's DNS server,
     * which forwards to them.
     */
    private static ResolvConf replaceLoopbackServers(ResolvConf nodeResolvConf, String clusterDnsIp) {
        return new ResolvConf(
                nodeResolvConf.nameservers().stream()
                        .map(each -> each.startsWith("127.") ? clusterDnsIp : each)
                        .toList(),
                nodeResolvConf.searches(),
                nodeResolvConf.options());
    }

    private String shortHostname() {
        if (pod.getSpec().getHostnameOverride() != null) {
            return pod.getSpec().getHostnameOverride();
        }
        String name = Objects.requireNonNullElse(
                pod.getSpec().getHostname(), pod.getMetadata().getName());
        return name.length() <= MAX_HOSTNAME_LENGTH
                ? name
                : name.substring(0, MAX_HOSTNAME_LENGTH).replaceAll("[-.]+$", "");
    }

    private Optional<String> fqdn() {
        return Optional.ofNullable(pod.getSpec().getSubdomain())
                .filter(subdomain -> pod.getSpec().getHostnameOverride() == null)
                .map(subdomain -> String.join(
                        ".", shortHostname(), subdomain, pod.getMetadata().getNamespace(), "svc", CLUSTER_DOMAIN));
    }

    private static List<String> concatDistinct(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }
}
