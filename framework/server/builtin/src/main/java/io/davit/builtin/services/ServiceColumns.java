package io.davit.builtin.services;

import io.davit.kinds.table.Ages;
import io.davit.kinds.table.Cells;
import io.davit.kinds.table.TablePrinter;
import io.davit.kinds.table.TablePrinterBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Table columns for Services. */
public final class ServiceColumns {

    private ServiceColumns() {}

    static TablePrinter forServices() {
        return TablePrinterBuilder.withNameColumn()
                .textColumn("Type", "The type of the service.", s -> Cells.stringAt(s, "spec", "type"))
                .textColumn("Cluster-IP", "The cluster IP address.", ServiceColumns::formatClusterIp)
                .textColumn("External-IP", "The external addresses.", ServiceColumns::formatExternalIps)
                .textColumn(
                        "Port(s)",
                        "The ports, each followed by its node port if it has one.",
                        ServiceColumns::formatPorts)
                .ageColumn()
                .beginWideColumns()
                .textColumn(
                        "Selector",
                        "The label selector for the backing pods.",
                        s -> Cells.formatLabels(Cells.nodeAt(s, "spec", "selector")))
                .build();
    }

    private static String formatClusterIp(ObjectNode service) {
        String first = Cells.nodeAt(service, "spec", "clusterIPs").path(0).asString("");
        return first.isEmpty() ? Cells.stringOr(Cells.NONE, service, "spec", "clusterIP") : first;
    }

    private static String formatExternalIps(ObjectNode service) {
        String externalIps = Cells.join(Cells.nodeAt(service, "spec", "externalIPs"));
        return switch (Cells.stringAt(service, "spec", "type")) {
            case "ClusterIP", "NodePort" -> externalIps.isEmpty() ? Cells.NONE : externalIps;
            case "LoadBalancer" -> joinLoadBalancerAddresses(formatLoadBalancer(service), externalIps);
            case "ExternalName" -> Cells.stringAt(service, "spec", "externalName");
            default -> Ages.UNKNOWN;
        };
    }

    private static String joinLoadBalancerAddresses(String ingressAddresses, String externalIps) {
        if (ingressAddresses.isEmpty()) {
            return externalIps.isEmpty() ? "<pending>" : externalIps;
        }
        return externalIps.isEmpty() ? ingressAddresses : ingressAddresses + "," + externalIps;
    }

    /** Returns the sorted IP addresses or host names of a load balancer. */
    public static String formatLoadBalancer(ObjectNode object) {
        TreeSet<String> all = new TreeSet<>();
        for (JsonNode each : Cells.nodeAt(object, "status", "loadBalancer", "ingress")) {
            all.add(Cells.stringOr(Cells.stringAt(each, "hostname"), each, "ip"));
        }
        all.remove("");
        return String.join(",", all);
    }

    private static String formatPorts(ObjectNode service) {
        List<String> all = new ArrayList<>();
        for (JsonNode port : Cells.nodeAt(service, "spec", "ports")) {
            long node = Cells.longAt(port, "nodePort");
            all.add(Cells.longAt(port, "port") + (node > 0 ? ":" + node : "") + "/" + Cells.stringAt(port, "protocol"));
        }
        return all.isEmpty() ? Cells.NONE : String.join(",", all);
    }
}
