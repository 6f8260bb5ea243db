package io.davit.builtin.discovery;

import io.davit.kinds.table.Cells;
import io.davit.kinds.table.TablePrinter;
import io.davit.kinds.table.TablePrinterBuilder;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Table columns for Endpoints and EndpointSlices. */
final class EndpointColumns {

    private EndpointColumns() {}

    static TablePrinter forEndpoints() {
        return TablePrinterBuilder.withNameColumn()
                .textColumn("Endpoints", "The first few addresses, with their ports.", EndpointColumns::formatAddresses)
                .ageColumn()
                .build();
    }

    private static String formatAddresses(ObjectNode endpoints) {
        JsonNode subsets = endpoints.path("subsets");
        List<String> all = new ArrayList<>();
        for (JsonNode subset : subsets) {
            List<String> hosts = new ArrayList<>();
            subset.path("addresses").forEach(each -> hosts.add(Cells.stringAt(each, "ip")));
            if (subset.path("ports").isEmpty()) {
                all.addAll(hosts);
            }
            for (JsonNode port : subset.path("ports")) {
                hosts.forEach(host -> all.add(joinHostPort(host, Cells.longAt(port, "port"))));
            }
        }
        return subsets.isEmpty() ? Cells.NONE : Cells.joinTruncated(all, 3, ",");
    }

    private static String joinHostPort(String host, long port) {
        return host.contains(":") ? "[" + host + "]:" + port : host + ":" + port;
    }

    static TablePrinter forEndpointSlices() {
        return TablePrinterBuilder.withNameColumn()
                .textColumn(
                        "AddressType",
                        "The type of the addresses: IPv4, IPv6 or FQDN.",
                        s -> Cells.stringAt(s, "addressType"))
                .textColumn("Ports", "The first few ports.", EndpointColumns::formatSlicePorts)
                .textColumn("Endpoints", "The first few addresses.", EndpointColumns::formatSliceAddresses)
                .ageColumn()
                .build();
    }

    private static String formatSlicePorts(ObjectNode slice) {
        List<String> all = new ArrayList<>();
        slice.path("ports").forEach(port -> all.add(Cells.stringOr(formatSlicePort(port), port, "port")));
        return placeholderIfEmpty(Cells.joinTruncated(all, 3, ","));
    }

    private static String formatSlicePort(JsonNode port) {
        return Cells.hasField(port, "name") ? Cells.stringAt(port, "name") : "*";
    }

    private static String formatSliceAddresses(ObjectNode slice) {
        List<String> all = new ArrayList<>();
        slice.path("endpoints").forEach(each -> all.addAll(Cells.toStrings(each.path("addresses"))));
        return placeholderIfEmpty(Cells.joinTruncated(all, 3, ","));
    }

    private static String placeholderIfEmpty(String text) {
        return text.isEmpty() ? Cells.UNSET : text;
    }
}
