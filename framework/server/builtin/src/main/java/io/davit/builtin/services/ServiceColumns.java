package io.davit.builtin.services;

import io.davit.kinds.table.Ages;
import io.davit.kinds.table.Columns;
import io.davit.kinds.table.Read;
import io.davit.kinds.table.TablePrinter;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Table columns for Services. */
public final class ServiceColumns {

    private ServiceColumns() {}

    static TablePrinter services() {
        return Columns.named()
                .text("Type", "The type of the service.", s -> Read.text(s, "spec", "type"))
                .text("Cluster-IP", "The cluster IP address.", ServiceColumns::clusterAddress)
                .text("External-IP", "The external addresses.", ServiceColumns::externalAddress)
                .text("Port(s)", "The ports, each followed by its node port if it has one.", ServiceColumns::ports)
                .age()
                .wide()
                .text("Selector", "The label selector for the backing pods.", s -> Read.labels(Read.at(s, "spec", "selector")))
                .build();
    }

    private static String clusterAddress(ObjectNode service) {
        String first = Read.at(service, "spec", "clusterIPs").path(0).asString("");
        return first.isEmpty() ? Read.textOr(Read.NONE, service, "spec", "clusterIP") : first;
    }

    private static String externalAddress(ObjectNode service) {
        String fixed = Read.joined(Read.at(service, "spec", "externalIPs"));
        return switch (Read.text(service, "spec", "type")) {
            case "ClusterIP", "NodePort" -> fixed.isEmpty() ? Read.NONE : fixed;
            case "LoadBalancer" -> balanced(loadBalancer(service), fixed);
            case "ExternalName" -> Read.text(service, "spec", "externalName");
            default -> Ages.UNKNOWN;
        };
    }

    private static String balanced(String balancer, String fixed) {
        if (balancer.isEmpty()) {
            return fixed.isEmpty() ? "<pending>" : fixed;
        }
        return fixed.isEmpty() ? balancer : balancer + "," + fixed;
    }

    /** Returns the sorted IP addresses or host names of a load balancer. */
    public static String loadBalancer(ObjectNode object) {
        TreeSet<String> all = new TreeSet<>();
        for (JsonNode each : Read.at(object, "status", "loadBalancer", "ingress")) {
            all.add(Read.textOr(Read.text(each, "hostname"), each, "ip"));
        }
        all.remove("");
        return String.join(",", all);
    }

    private static String ports(ObjectNode service) {
        List<String> all = new ArrayList<>();
        for (JsonNode port : Read.at(service, "spec", "ports")) {
            long node = Read.integer(port, "nodePort");
            all.add(Read.integer(port, "port") + (node > 0 ? ":" + node : "") + "/" + Read.text(port, "protocol"));
        }
        return all.isEmpty() ? Read.NONE : String.join(",", all);
    }
}
