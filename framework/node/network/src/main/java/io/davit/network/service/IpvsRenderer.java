package io.davit.network.service;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Renders one port's virtual servers as {@code ipvsadm -Ln} lists them, then its entries in the IP sets that control
 * masquerading.
 */
final class IpvsRenderer {

    private final Frontend frontend;
    private final UsableEndpoints usableEndpoints;
    private final String protocol;
    private final List<String> virtualServers = new ArrayList<>();
    private final List<String> ipsetEntries = new ArrayList<>();

    private IpvsRenderer(PortRules port) {
        this.frontend = port.frontend();
        this.usableEndpoints = port.usableEndpoints();
        this.protocol = frontend.protocol();
    }

    static List<String> render(PortRules port) {
        IpvsRenderer rules = new IpvsRenderer(port);
        rules.renderAll();
        List<String> lines = new ArrayList<>(rules.virtualServers);
        lines.addAll(rules.ipsetEntries);
        return lines;
    }

    private void renderAll() {
        int port = frontend.port().getPort();
        boolean inside = frontend.isInternalPolicyLocal();
        boolean outside = frontend.isExternalPolicyLocal();
        for (String ip : frontend.clusterIps()) {
            addVirtualServer(ip, port, inside);
            addToIpset("KUBE-CLUSTER-IP", ip, port);
        }
        for (String ip : frontend.externalIps()) {
            addVirtualServer(ip, port, outside);
            addToIpset(outside ? "KUBE-EXTERNAL-IP-LOCAL" : "KUBE-EXTERNAL-IP", ip, port);
        }
        for (String ip : frontend.loadBalancerIps()) {
            addVirtualServer(ip, port, outside);
            addToIpset(outside ? "KUBE-LOAD-BALANCER-LOCAL" : "KUBE-LOAD-BALANCER", ip, port);
            if (!frontend.sourceRanges().isEmpty()) {
                addToIpset("KUBE-LOAD-BALANCER-FW", ip, port);
                frontend.sourceRanges()
                        .forEach(range -> ipsetEntries.add(
                                "KUBE-LOAD-BALANCER-SOURCE-CIDR " + ipsetEntry(ip, port) + "," + range));
            }
        }
        if (frontend.nodePort() > 0) {
            addVirtualServer("NODE-IP", frontend.nodePort(), outside);
            ipsetEntries.add("KUBE-NODE-PORT-" + (outside ? "LOCAL-" : "") + protocol + " " + frontend.nodePort());
        }
        usableEndpoints.clusterEndpoints().stream()
                .filter(usableEndpoints.localEndpoints()::contains)
                .forEach(each -> ipsetEntries.add(
                        "KUBE-LOOP-BACK " + ipsetEntry(each.address(), each.port()) + "," + each.address()));
    }

    private void addVirtualServer(String ip, int port, boolean local) {
        virtualServers.add("%-4s %s:%d rr%s"
                .formatted(
                        protocol,
                        frontend.six() ? "[" + ip + "]" : ip,
                        port,
                        frontend.affinity() > 0 ? " persistent " + frontend.affinity() : ""));
        for (ServiceEndpoint each : local ? usableEndpoints.localEndpoints() : usableEndpoints.clusterEndpoints()) {
            virtualServers.add("  -> %-28s Masq    1      0          0".formatted(each));
        }
    }

    private void addToIpset(String name, String ip, int port) {
        ipsetEntries.add(name + " " + ipsetEntry(ip, port));
    }

    private String ipsetEntry(String ip, int port) {
        return ip + "," + protocol.toLowerCase(Locale.ROOT) + ":" + port;
    }
}
