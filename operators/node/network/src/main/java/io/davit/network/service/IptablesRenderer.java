package io.davit.network.service;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Renders one port's rules as {@code iptables-save} lists them: forwarding rules first, then rejecting ones. */
final class IptablesRenderer {

    private static final String MARK = "KUBE-MARK-MASQ";

    private final Frontend frontend;
    private final UsableEndpoints usable;
    private final String protocol;
    private final String hashed;
    private final List<String> nat = new ArrayList<>();
    private final List<String> filter = new ArrayList<>();

    private IptablesRenderer(PortRules port) {
        this.frontend = port.frontend();
        this.usable = port.usable();
        this.protocol = frontend.protocol().toLowerCase(Locale.ROOT);
        this.hashed = RuleFormat.hash(frontend.name() + protocol, 16);
    }

    static List<String> lines(PortRules port) {
        IptablesRenderer rules = new IptablesRenderer(port);
        rules.renderClusterIps();
        if (port.hasOuterRules()) {
            rules.renderExternal();
        }
        rules.renderEndpoints();
        List<String> all = new ArrayList<>();
        all.add("*nat");
        all.addAll(rules.nat);
        all.add("*filter");
        all.addAll(rules.filter);
        if (rules.filter.isEmpty()) {
            all.removeLast();
        }
        if (rules.nat.isEmpty()) {
            all.removeFirst();
        }
        return all;
    }

    private void renderClusterIps() {
        boolean local = frontend.staysOnNodeInside();
        List<ServiceEndpoint> inside = local ? usable.local() : usable.cluster();
        for (String ip : frontend.clusterIps()) {
            if (inside.isEmpty()) {
                reject("KUBE-SERVICES", "-d " + ip + bits());
            } else {
                nat("KUBE-SERVICES -d " + ip + bits(), "cluster IP", local ? "KUBE-SVL-" : "KUBE-SVC-");
            }
        }
    }

    private void renderExternal() {
        boolean local = frontend.staysOnNodeFromOutside();
        boolean open = !(local ? usable.local() : usable.cluster()).isEmpty();
        boolean used = open || !usable.cluster().isEmpty();
        String balancer = frontend.sourceRanges().isEmpty() ? "KUBE-EXT-" : "KUBE-FW-";
        for (String ip : frontend.externalIps()) {
            outer(ip, "external IP", "KUBE-EXT-", open, used);
        }
        for (String ip : frontend.balancerIps()) {
            outer(ip, "loadbalancer IP", balancer, open, used);
        }
        if (frontend.nodePort() > 0) {
            if (used) {
                nat.add("-A KUBE-NODEPORTS -p %s %s -m %s --dport %d -j KUBE-EXT-%s"
                        .formatted(protocol, comment(""), protocol, frontend.nodePort(), hashed));
            }
            if (!open) {
                filter.add("-A KUBE-EXTERNAL-SERVICES -p %s %s -m addrtype --dst-type LOCAL -m %s --dport %d -j %s"
                        .formatted(protocol, comment(none()), protocol, frontend.nodePort(), rejection()));
            }
        }
        if (used) {
            external(local);
        }
        if (used
                && !frontend.balancerIps().isEmpty()
                && !frontend.sourceRanges().isEmpty()) {
            firewall();
        }
    }

    private void outer(String ip, String kind, String chain, boolean open, boolean used) {
        if (used) {
            nat("KUBE-SERVICES -d " + ip + bits(), kind, chain);
        }
        if (!open) {
            reject("KUBE-EXTERNAL-SERVICES", "-d " + ip + bits());
        }
    }

    /** Adds the rules for external traffic, which is masqueraded unless the traffic policy is Local. */
    private void external(boolean local) {
        String chain = "-A KUBE-EXT-" + hashed;
        String service = " -j KUBE-SVC-" + hashed;
        String description = " " + frontend.name() + " external destinations";
        if (!local) {
            nat.add(chain + " " + quote("masquerade traffic for" + description) + " -j " + MARK);
            nat.add(chain + service);
            return;
        }
        nat.add(chain + " -s " + RuleFormat.PODS + " " + quote("pod traffic for" + description) + service);
        nat.add(chain + " " + quote("masquerade LOCAL traffic for" + description) + " -m addrtype --src-type LOCAL -j "
                + MARK);
        nat.add(chain + " " + quote("route LOCAL traffic for" + description) + " -m addrtype --src-type LOCAL"
                + service);
        if (!usable.local().isEmpty()) {
            nat.add(chain + " -j KUBE-SVL-" + hashed);
        }
    }

    private void firewall() {
        String chain = "-A KUBE-FW-" + hashed;
        for (String range : frontend.sourceRanges()) {
            nat.add(chain + " -s " + range + " " + comment(" loadbalancer IP") + " -j KUBE-EXT-" + hashed);
        }
        nat.add(chain + " " + quote("other traffic to " + frontend.name() + " will be dropped by KUBE-PROXY-FIREWALL"));
        for (String ip : frontend.balancerIps()) {
            filter.add("-A KUBE-PROXY-FIREWALL -d %s -p %s %s -m %s --dport %d -j DROP"
                    .formatted(
                            ip + bits(),
                            protocol,
                            quote(frontend.name() + " traffic not accepted by KUBE-FW-" + hashed),
                            protocol,
                            frontend.port().getPort()));
        }
    }

    private void renderEndpoints() {
        boolean outside = frontend.isReachableFromOutside();
        boolean cluster = !frontend.staysOnNodeInside() || outside;
        boolean local = frontend.staysOnNodeInside() || (outside && frontend.staysOnNodeFromOutside());
        Set<ServiceEndpoint> used = new LinkedHashSet<>();
        if (cluster) {
            balance("KUBE-SVC-" + hashed, usable.cluster());
            used.addAll(usable.cluster());
        }
        if (local) {
            balance("KUBE-SVL-" + hashed, usable.local());
            used.addAll(usable.local());
        }
        used.forEach(this::renderEndpoint);
    }

    private void balance(String chain, List<ServiceEndpoint> endpoints) {
        if (endpoints.isEmpty()) {
            return;
        }
        for (String ip : frontend.clusterIps()) {
            nat.add("-A %s ! -s %s -d %s -p %s %s -m %s --dport %d -j %s"
                    .formatted(
                            chain,
                            RuleFormat.PODS,
                            ip + bits(),
                            protocol,
                            comment(" cluster IP"),
                            protocol,
                            frontend.port().getPort(),
                            MARK));
        }
        if (frontend.affinity() > 0) {
            for (ServiceEndpoint each : endpoints) {
                nat.add("-A %s %s -m recent --rcheck --seconds %d --reap --name %s %s -j %s"
                        .formatted(
                                chain,
                                comment(" -> " + each),
                                frontend.affinity(),
                                chain(each),
                                everySource(),
                                chain(each)));
            }
        }
        int left = endpoints.size();
        for (ServiceEndpoint each : endpoints) {
            String chance = left == 1 ? "" : " -m statistic --mode random --probability " + probability(left);
            nat.add("-A " + chain + " " + comment(" -> " + each) + chance + " -j " + chain(each));
            left--;
        }
    }

    private void renderEndpoint(ServiceEndpoint each) {
        String chain = "-A " + chain(each);
        String affinity = frontend.affinity() > 0 ? " -m recent --set --name " + chain(each) + " " + everySource() : "";
        nat.add(chain + " -s " + each.address() + bits() + " " + comment("") + " -j " + MARK);
        nat.add(chain + " -p " + protocol + " " + comment("") + affinity + " -m " + protocol
                + " -j DNAT --to-destination " + each);
    }

    private String chain(ServiceEndpoint endpoint) {
        return "KUBE-SEP-" + RuleFormat.hash(frontend.name() + protocol + endpoint, 16);
    }

    /** Formats 1/n as the kernel stores it, in units of 2⁻³¹. */
    private static String probability(int n) {
        double unit = 1L << 31;
        return String.format(Locale.ROOT, "%.11f", Math.round(unit / n) / unit);
    }

    private void nat(String location, String kind, String chain) {
        nat.add("-A %s -p %s %s -m %s --dport %d -j %s%s"
                .formatted(
                        location,
                        protocol,
                        comment(" " + kind),
                        protocol,
                        frontend.port().getPort(),
                        chain,
                        hashed));
    }

    private void reject(String chain, String location) {
        filter.add("-A %s %s -p %s %s -m %s --dport %d -j %s"
                .formatted(
                        chain,
                        location,
                        protocol,
                        comment(none()),
                        protocol,
                        frontend.port().getPort(),
                        rejection()));
    }

    private String none() {
        return usable.any() ? " has no local endpoints" : " has no endpoints";
    }

    private String rejection() {
        return usable.any()
                ? "DROP"
                : "REJECT --reject-with " + (frontend.six() ? "icmp6-port-unreachable" : "icmp-port-unreachable");
    }

    private String comment(String more) {
        return quote(frontend.name() + more);
    }

    private static String quote(String comment) {
        return "-m comment --comment \"" + comment + "\"";
    }

    private String everySource() {
        return "--mask " + (frontend.six() ? "ffff:ffff:ffff:ffff:ffff:ffff:ffff:ffff" : "255.255.255.255")
                + " --rsource";
    }

    private String bits() {
        return frontend.six() ? "/128" : "/32";
    }
}
