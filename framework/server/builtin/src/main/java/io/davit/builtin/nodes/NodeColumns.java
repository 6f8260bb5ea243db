package io.davit.builtin.nodes;

import io.davit.kinds.table.Ages;
import io.davit.kinds.table.Cells;
import io.davit.kinds.table.TablePrinter;
import io.davit.kinds.table.TablePrinterBuilder;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Table columns for Nodes and RuntimeClasses. */
final class NodeColumns {

    private static final String ROLE_LABEL_PREFIX = "node-role.kubernetes.io/";

    private NodeColumns() {}

    static TablePrinter forNodes() {
        return TablePrinterBuilder.withNameColumn()
                .textColumn("Status", "Whether the node is ready for pods.", NodeColumns::formatNodeStatus)
                .textColumn("Roles", "The roles of the node.", NodeColumns::formatRoles)
                .ageColumn()
                .textColumn(
                        "Version",
                        "The kubelet version.",
                        n -> Cells.stringAt(n, "status", "nodeInfo", "kubeletVersion"))
                .beginWideColumns()
                .textColumn("Internal-IP", "The node's first internal IP address.", n -> formatAddress(n, "InternalIP"))
                .textColumn("External-IP", "The node's first external IP address.", n -> formatAddress(n, "ExternalIP"))
                .textColumn(
                        "OS-Image",
                        "The operating system image.",
                        n -> Cells.stringOr(Ages.UNKNOWN, n, "status", "nodeInfo", "osImage"))
                .textColumn("Kernel-Version", "The kernel version and architecture.", NodeColumns::formatKernel)
                .textColumn(
                        "Container-Runtime",
                        "The container runtime and its version.",
                        n -> Cells.stringOr(Ages.UNKNOWN, n, "status", "nodeInfo", "containerRuntimeVersion"))
                .build();
    }

    private static String formatNodeStatus(ObjectNode node) {
        String ready = Cells.findCondition(node, "Ready") == null
                ? "Unknown"
                : Cells.isConditionTrue(node, "Ready") ? "Ready" : "NotReady";
        return Cells.booleanAt(node, "spec", "unschedulable") ? ready + ",SchedulingDisabled" : ready;
    }

    private static String formatRoles(ObjectNode node) {
        TreeSet<String> roles = new TreeSet<>();
        Cells.nodeAt(node, "metadata", "labels").properties().forEach(label -> {
            if (label.getKey().startsWith(ROLE_LABEL_PREFIX)) {
                roles.add(label.getKey().substring(ROLE_LABEL_PREFIX.length()));
            } else if (label.getKey().equals("kubernetes.io/role")) {
                roles.add(label.getValue().asString(""));
            }
        });
        roles.remove("");
        return roles.isEmpty() ? Cells.NONE : String.join(",", roles);
    }

    private static String formatAddress(ObjectNode node, String type) {
        for (JsonNode each : Cells.nodeAt(node, "status", "addresses")) {
            if (Cells.stringAt(each, "type").equals(type)) {
                return Cells.stringAt(each, "address");
            }
        }
        return Cells.NONE;
    }

    private static String formatKernel(ObjectNode node) {
        String version = Cells.stringAt(node, "status", "nodeInfo", "kernelVersion");
        String architecture = Cells.stringAt(node, "status", "nodeInfo", "architecture");
        if (version.isEmpty()) {
            return Ages.UNKNOWN;
        }
        return architecture.isEmpty() ? version : version + " (" + architecture + ")";
    }

    static TablePrinter forRuntimeClasses() {
        return TablePrinterBuilder.withNameColumn()
                .textColumn(
                        "Handler",
                        "The name of the handler in the container runtime.",
                        r -> Cells.stringAt(r, "handler"))
                .ageColumn()
                .build();
    }
}
