package io.davit.builtin.networking;

import io.davit.builtin.services.ServiceColumns;
import io.davit.kinds.table.Ages;
import io.davit.kinds.table.Cells;
import io.davit.kinds.table.Selectors;
import io.davit.kinds.table.TablePrinter;
import io.davit.kinds.table.TablePrinterBuilder;
import io.davit.model.GroupResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Table columns for the {@code networking.k8s.io} kinds. */
final class NetworkingColumns {

    private NetworkingColumns() {}

    static TablePrinter forIngresses() {
        return TablePrinterBuilder.withNameColumn()
                .textColumn(
                        "Class",
                        "The name of the IngressClass.",
                        i -> Cells.stringOr(Cells.NONE, i, "spec", "ingressClassName"))
                .textColumn("Hosts", "The first few hosts in the rules.", NetworkingColumns::formatHosts)
                .textColumn("Address", "The addresses of the load balancer.", ServiceColumns::formatLoadBalancer)
                .textColumn(
                        "Ports",
                        "The ports: 80, and 443 if TLS is configured.",
                        i -> Cells.nodeAt(i, "spec", "tls").isEmpty() ? "80" : "80, 443")
                .ageColumn()
                .build();
    }

    /** Returns the first three hosts, or {@code *} if no rule has a host. */
    private static String formatHosts(ObjectNode ingress) {
        JsonNode rules = Cells.nodeAt(ingress, "spec", "rules");
        List<String> cells = new ArrayList<>();
        boolean more = false;
        for (JsonNode rule : rules) {
            more = more || cells.size() == 3;
            if (!more && !Cells.stringAt(rule, "host").isEmpty()) {
                cells.add(Cells.stringAt(rule, "host"));
            }
        }
        String joined = cells.isEmpty() ? "*" : String.join(",", cells);
        return more ? joined + " + " + (rules.size() - 3) + " more..." : joined;
    }

    static TablePrinter forIngressClasses() {
        return TablePrinterBuilder.withNameColumn()
                .textColumn(
                        "Controller",
                        "The controller that implements the class.",
                        c -> Cells.stringAt(c, "spec", "controller"))
                .textColumn(
                        "Parameters",
                        "The resource with additional configuration for the controller.",
                        NetworkingColumns::formatParameters)
                .ageColumn()
                .build();
    }

    private static String formatParameters(ObjectNode ingressClass) {
        JsonNode parameters = Cells.nodeAt(ingressClass, "spec", "parameters");
        if (!parameters.isObject()) {
            return Cells.NONE;
        }
        String group = Cells.hasField(parameters, "apiGroup") ? "." + Cells.stringAt(parameters, "apiGroup") : "";
        return Cells.stringAt(parameters, "kind") + group + "/" + Cells.stringAt(parameters, "name");
    }

    static TablePrinter forNetworkPolicies() {
        return TablePrinterBuilder.withNameColumn()
                .textColumn(
                        "Pod-Selector",
                        "The label selector for the pods to which the policy applies.",
                        p -> Selectors.formatOrNone(Cells.nodeAt(p, "spec", "podSelector")))
                .ageColumn()
                .build();
    }

    static TablePrinter forServiceCidrs() {
        return TablePrinterBuilder.withNameColumn()
                .textColumn(
                        "CIDRs",
                        "The ranges from which cluster IPs are allocated.",
                        c -> Cells.join(Cells.nodeAt(c, "spec", "cidrs")))
                .ageColumn()
                .build();
    }

    /** Includes an age cell without a column definition, as kube-apiserver does. */
    static TablePrinter forIpAddresses() {
        return TablePrinterBuilder.withNameColumn()
                .textColumn(
                        "ParentRef",
                        "The object to which the address is allocated.",
                        NetworkingColumns::formatParentRef)
                .cellWithoutColumn((a, now) -> StringNode.valueOf(Ages.ageOf(a, now)))
                .build();
    }

    private static String formatParentRef(ObjectNode address) {
        JsonNode parent = Cells.nodeAt(address, "spec", "parentRef");
        if (!parent.isObject()) {
            return Cells.NONE;
        }
        String group = Cells.stringAt(parent, "group");
        String resource = new GroupResource(group, Cells.stringAt(parent, "resource")).toString();
        String namespace = Cells.stringAt(parent, "namespace");
        return resource.toLowerCase(Locale.ROOT)
                + "/"
                + (namespace.isEmpty() ? "" : namespace + "/")
                + Cells.stringAt(parent, "name");
    }
}
