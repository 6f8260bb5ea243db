package io.davit.network.service;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Renders one port's rules as {@code iptables-save} lists them: forwarding rules first, then rejecting ones. */
final class IptablesRenderer {

    private static final String MARK_MASQ_CHAIN = "KUBE-MARK-MASQ";

    private final Frontend frontend;
    private final UsableEndpoints usableEndpoints;
    private final String protocol;
    private final String chainHash;
    private final List<String> natRules = new ArrayList<>();
    private final List<String> filterRules = new ArrayList<>();

    private IptablesRenderer(PortRules port) {
        this.frontend = port.frontend();
        this.usableEndpoints = port.usableEndpoints();
        this.protocol = frontend.protocol().toLowerCase(Locale.ROOT);
        this.chainHash = RuleFormat.base32HashPrefix(frontend.name() + protocol, 16);
    }

    static List<String> render(PortRules port) {
        IptablesRenderer rules = new IptablesRenderer(port);
        rules.renderClusterIps();
        if (port.hasExternalRules()) {
            rules.renderExternalRules();
        }
        rules.renderEndpoints();
        List<String> all = new ArrayList<>();
        all.add("*nat");
        all.addAll(rules.natRules);
        all.add("*filter");
        all.addAll(rules.filterRules);
        if (rules.filterRules.isEmpty()) {
            all.removeLast();
        }
        if (rules.natRules.isEmpty()) {
            all.removeFirst();
        }
        return all;
    }

    private void renderClusterIps() {
        boolean local = frontend.isInternalPolicyLocal();
        List<ServiceEndpoint> inside = local ? usableEndpoints.localEndpoints() : usableEndpoints.clusterEndpoints();
        for (String ip : frontend.clusterIps()) {
            if (inside.isEmpty()) {
                addRejectRule("KUBE-SERVICES", "-d " + ip + hostPrefixLength());
            } else {
                addNatRule(
                        "KUBE-SERVICES -d " + ip + hostPrefixLength(), "cluster IP", local ? "KUBE-SVL-" : "KUBE-SVC-");
            }
        }
    }

    private void renderExternalRules() {
        boolean local = frontend.isExternalPolicyLocal();
        boolean hasPolicyEndpoints =
                !(local ? usableEndpoints.localEndpoints() : usableEndpoints.clusterEndpoints()).isEmpty();
        boolean used = hasPolicyEndpoints || !usableEndpoints.clusterEndpoints().isEmpty();
        String balancer = frontend.sourceRanges().isEmpty() ? "KUBE-EXT-" : "KUBE-FW-";
        for (String ip : frontend.externalIps()) {
            renderExternalIp(ip, "external IP", "KUBE-EXT-", hasPolicyEndpoints, used);
        }
        for (String ip : frontend.loadBalancerIps()) {
            renderExternalIp(ip, "loadbalancer IP", balancer, hasPolicyEndpoints, used);
        }
        if (frontend.nodePort() > 0) {
            if (used) {
                natRules.add("-A KUBE-NODEPORTS -p %s %s -m %s --dport %d -j KUBE-EXT-%s"
                        .formatted(protocol, serviceComment(""), protocol, frontend.nodePort(), chainHash));
            }
            if (!hasPolicyEndpoints) {
                filterRules.add("-A KUBE-EXTERNAL-SERVICES -p %s %s -m addrtype --dst-type LOCAL -m %s --dport %d -j %s"
                        .formatted(
                                protocol,
                                serviceComment(noEndpointsComment()),
                                protocol,
                                frontend.nodePort(),
                                rejectTarget()));
            }
        }
        if (used) {
            renderExternalChain(local);
        }
        if (used
                && !frontend.loadBalancerIps().isEmpty()
                && !frontend.sourceRanges().isEmpty()) {
            renderFirewallChain();
        }
    }

    private void renderExternalIp(String ip, String kind, String chain, boolean hasPolicyEndpoints, boolean used) {
        if (used) {
            addNatRule("KUBE-SERVICES -d " + ip + hostPrefixLength(), kind, chain);
        }
        if (!hasPolicyEndpoints) {
            addRejectRule("KUBE-EXTERNAL-SERVICES", "-d " + ip + hostPrefixLength());
        }
    }

    /** Adds the rules for external traffic, which is masqueraded unless the traffic policy is Local. */
    private void renderExternalChain(boolean local) {
        String chain = "-A KUBE-EXT-" + chainHash;
        String service = " -j KUBE-SVC-" + chainHash;
        String description = " " + frontend.name() + " external destinations";
        if (!local) {
            natRules.add(chain + " " + commentMatch("masquerade traffic for" + description) + " -j " + MARK_MASQ_CHAIN);
            natRules.add(chain + service);
            return;
        }
        natRules.add(chain + " -s " + RuleFormat.PODS + " " + commentMatch("pod traffic for" + description) + service);
        natRules.add(chain + " " + commentMatch("masquerade LOCAL traffic for" + description)
                + " -m addrtype --src-type LOCAL -j " + MARK_MASQ_CHAIN);
        natRules.add(chain + " " + commentMatch("route LOCAL traffic for" + description)
                + " -m addrtype --src-type LOCAL" + service);
        if (!usableEndpoints.localEndpoints().isEmpty()) {
            natRules.add(chain + " -j KUBE-SVL-" + chainHash);
        }
    }

    private void renderFirewallChain() {
        String chain = "-A KUBE-FW-" + chainHash;
        for (String range : frontend.sourceRanges()) {
            natRules.add(
                    chain + " -s " + range + " " + serviceComment(" loadbalancer IP") + " -j KUBE-EXT-" + chainHash);
        }
        natRules.add(chain + " "
                + commentMatch("other traffic to " + frontend.name() + " will be dropped by KUBE-PROXY-FIREWALL"));
        for (String ip : frontend.loadBalancerIps()) {
            filterRules.add("-A KUBE-PROXY-FIREWALL -d %s -p %s %s -m %s --dport %d -j DROP"
                    .formatted(
                            ip + hostPrefixLength(),
                            protocol,
                            commentMatch(frontend.name() + " traffic not accepted by KUBE-FW-" + chainHash),
                            protocol,
                            frontend.port().getPort()));
        }
    }

    private void renderEndpoints() {
        boolean outside = frontend.isExternallyAccessible();
        boolean cluster = !frontend.isInternalPolicyLocal() || outside;
        boolean local = frontend.isInternalPolicyLocal() || (outside && frontend.isExternalPolicyLocal());
        Set<ServiceEndpoint> used = new LinkedHashSet<>();
        if (cluster) {
            renderLoadBalancing("KUBE-SVC-" + chainHash, usableEndpoints.clusterEndpoints());
            used.addAll(usableEndpoints.clusterEndpoints());
        }
        if (local) {
            renderLoadBalancing("KUBE-SVL-" + chainHash, usableEndpoints.localEndpoints());
            used.addAll(usableEndpoints.localEndpoints());
        }
        used.forEach(this::renderEndpoint);
    }

    private void renderLoadBalancing(String chain, List<ServiceEndpoint> endpoints) {
        if (endpoints.isEmpty()) {
            return;
        }
        for (String ip : frontend.clusterIps()) {
            natRules.add("-A %s ! -s %s -d %s -p %s %s -m %s --dport %d -j %s"
                    .formatted(
                            chain,
                            RuleFormat.PODS,
                            ip + hostPrefixLength(),
                            protocol,
                            serviceComment(" cluster IP"),
                            protocol,
                            frontend.port().getPort(),
                            MARK_MASQ_CHAIN));
        }
        if (frontend.affinity() > 0) {
            for (ServiceEndpoint each : endpoints) {
                natRules.add("-A %s %s -m recent --rcheck --seconds %d --reap --name %s %s -j %s"
                        .formatted(
                                chain,
                                serviceComment(" -> " + each),
                                frontend.affinity(),
                                endpointChain(each),
                                sourceMaskOptions(),
                                endpointChain(each)));
            }
        }
        int left = endpoints.size();
        for (ServiceEndpoint each : endpoints) {
            String chance = left == 1 ? "" : " -m statistic --mode random --probability " + formatProbability(left);
            natRules.add("-A " + chain + " " + serviceComment(" -> " + each) + chance + " -j " + endpointChain(each));
            left--;
        }
    }

    private void renderEndpoint(ServiceEndpoint each) {
        String chain = "-A " + endpointChain(each);
        String affinity = frontend.affinity() > 0
                ? " -m recent --set --name " + endpointChain(each) + " " + sourceMaskOptions()
                : "";
        natRules.add(chain + " -s " + each.address() + hostPrefixLength() + " " + serviceComment("") + " -j "
                + MARK_MASQ_CHAIN);
        natRules.add(chain + " -p " + protocol + " " + serviceComment("") + affinity + " -m " + protocol
                + " -j DNAT --to-destination " + each);
    }

    private String endpointChain(ServiceEndpoint endpoint) {
        return "KUBE-SEP-" + RuleFormat.base32HashPrefix(frontend.name() + protocol + endpoint, 16);
    }

    /** Formats 1/n as the kernel stores it, in units of 2⁻³¹. */
    private static String formatProbability(int n) {
        double unit = 1L << 31;
        return String.format(Locale.ROOT, "%.11f", Math.round(unit / n) / unit);
    }

    private void addNatRule(String location, String kind, String chain) {
        natRules.add("-A %s -p %s %s -m %s --dport %d -j %s%s"
                .formatted(
                        location,
                        protocol,
                        serviceComment(" " + kind),
                        protocol,
                        frontend.port().getPort(),
                        chain,
                        chainHash));
    }

    private void addRejectRule(String chain, String location) {
        filterRules.add("-A %s %s -p %s %s -m %s --dport %d -j %s"
                .formatted(
                        chain,
                        location,
                        protocol,
                        serviceComment(noEndpointsComment()),
                        protocol,
                        frontend.port().getPort(),
                        rejectTarget()));
    }

    private String noEndpointsComment() {
        return usableEndpoints.hasAnyEndpoints() ? " has no local endpoints" : " has no endpoints";
    }

    private String rejectTarget() {
        return usableEndpoints.hasAnyEndpoints()
                ? "DROP"
                : "REJECT --reject-with " + (frontend.six() ? "icmp6-port-unreachable" : "icmp-port-unreachable");
    }

    private String serviceComment(String suffix) {
        return commentMatch(frontend.name() + suffix);
    }

    private static String commentMatch(String comment) {
        return "-m comment --comment \"" + comment + "\"";
    }

    private String sourceMaskOptions() {
        return "--mask " + (frontend.six() ? "ffff:ffff:ffff:ffff:ffff:ffff:ffff:ffff" : "255.255.255.255")
                + " --rsource";
    }

    private String hostPrefixLength() {
        return frontend.six() ? "/128" : "/32";
    }
}
