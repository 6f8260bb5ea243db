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
    private final UsableEndpoints usable;
    private final String protocol;
    private final List<String> servers = new ArrayList<>();
    private final List<String> sets = new ArrayList<>();

    private IpvsRenderer(PortRules port) {
        this.frontend = port.frontend();
        this.usable = port.usable();
        this.protocol = frontend.protocol();
    }

    static List<String> lines(PortRules port) {
        IpvsRenderer rules = new IpvsRenderer(port);
        rules.all();
        List<String> lines = new ArrayList<>(rules.servers);
        lines.addAll(rules.sets);
        return lines;
    }

    private void all() {
        int port = frontend.port().getPort();
        boolean inside = frontend.staysOnNodeInside();
        boolean outside = frontend.staysOnNodeFromOutside();
        for (String ip : frontend.clusterIps()) {
            server(ip, port, inside);
            set("KUBE-CLUSTER-IP", ip, port);
        }
        for (String ip : frontend.externalIps()) {
            server(ip, port, outside);
            set(outside ? "KUBE-EXTERNAL-IP-LOCAL" : "KUBE-EXTERNAL-IP", ip, port);
        }
        for (String ip : frontend.balancerIps()) {
            server(ip, port, outside);
            set(outside ? "KUBE-LOAD-BALANCER-LOCAL" : "KUBE-LOAD-BALANCER", ip, port);
            if (!frontend.sourceRanges().isEmpty()) {
                set("KUBE-LOAD-BALANCER-FW", ip, port);
                frontend.sourceRanges()
                        .forEach(range -> sets.add("KUBE-LOAD-BALANCER-SOURCE-CIDR " + entry(ip, port) + "," + range));
            }
        }
        if (frontend.nodePort() > 0) {
            server("NODE-IP", frontend.nodePort(), outside);
            sets.add("KUBE-NODE-PORT-" + (outside ? "LOCAL-" : "") + protocol + " " + frontend.nodePort());
        }
        usable.cluster().stream()
                .filter(usable.local()::contains)
                .forEach(each ->
                        sets.add("KUBE-LOOP-BACK " + entry(each.address(), each.port()) + "," + each.address()));
    }

    private void server(String ip, int port, boolean local) {
        servers.add("%-4s %s:%d rr%s"
                .formatted(
                        protocol,
                        frontend.six() ? "[" + ip + "]" : ip,
                        port,
                        frontend.affinity() > 0 ? " persistent " + frontend.affinity() : ""));
        for (ServiceEndpoint each : local ? usable.local() : usable.cluster()) {
            servers.add("  -> %-28s Masq    1      0          0".formatted(each));
        }
    }

    private void set(String name, String ip, int port) {
        sets.add(name + " " + entry(ip, port));
    }

    private String entry(String ip, int port) {
        return ip + "," + protocol.toLowerCase(Locale.ROOT) + ":" + port;
    }
}
