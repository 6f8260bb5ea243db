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
                .textColumn("Type", "The type of the service.", s -> Cells.text(s, "spec", "type"))
                .textColumn("Cluster-IP", "The cluster IP address.", ServiceColumns::clusterAddress)
                .textColumn("External-IP", "The external addresses.", ServiceColumns::externalAddress)
                .textColumn(
                        "Port(s)",
                        "The ports, each followed by its node port if it has one.",
                        ServiceColumns::formatPorts)
                .ageColumn()
                .beginWideColumns()
                .textColumn(
                        "Selector",
                        "The label selector for the backing pods.",
                        s -> Cells.labels(Cells.at(s, "spec", "selector")))
                .build();
    }

    private static String clusterAddress(ObjectNode service) {
        String first = Cells.at(service, "spec", "clusterIPs").path(0).asString("");
        return first.isEmpty() ? Cells.textOr(Cells.NONE, service, "spec", "clusterIP") : first;
    }

    private static String externalAddress(ObjectNode service) {
        String fixed = Cells.join(Cells.at(service, "spec", "externalIPs"));
        return switch (Cells.text(service, "spec", "type")) {
            case "ClusterIP", "NodePort" -> fixed.isEmpty() ? Cells.NONE : fixed;
            case "LoadBalancer" -> loadBalancerAddresses(formatLoadBalancer(service), fixed);
            case "ExternalName" -> Cells.text(service, "spec", "externalName");
            default -> Ages.UNKNOWN;
        };
    }

    private static String loadBalancerAddresses(String balancer, String fixed) {
        if (balancer.isEmpty()) {
            return fixed.isEmpty() ? "<pending>" : fixed;
        }
        return fixed.isEmpty() ? balancer : balancer + "," + fixed;
    }

    /** Returns the sorted IP addresses or host names of a load balancer. */
    public static String formatLoadBalancer(ObjectNode object) {
        TreeSet<String> all = new TreeSet<>();
        for (JsonNode each : Cells.at(object, "status", "loadBalancer", "ingress")) {
            all.add(Cells.textOr(Cells.text(each, "hostname"), each, "ip"));
        }
        all.remove("");
        return String.join(",", all);
    }

    private static String formatPorts(ObjectNode service) {
        List<String> all = new ArrayList<>();
        for (JsonNode port : Cells.at(service, "spec", "ports")) {
            long node = Cells.integer(port, "nodePort");
            all.add(Cells.integer(port, "port") + (node > 0 ? ":" + node : "") + "/" + Cells.text(port, "protocol"));
        }
        return all.isEmpty() ? Cells.NONE : String.join(",", all);
    }
}
