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

    static TablePrinter endpoints() {
        return TablePrinterBuilder.withNameColumn()
                .text("Endpoints", "The first few addresses, with their ports.", EndpointColumns::addresses)
                .age()
                .build();
    }

    private static String addresses(ObjectNode endpoints) {
        JsonNode subsets = endpoints.path("subsets");
        List<String> all = new ArrayList<>();
        for (JsonNode subset : subsets) {
            List<String> hosts = new ArrayList<>();
            subset.path("addresses").forEach(each -> hosts.add(Cells.text(each, "ip")));
            if (subset.path("ports").isEmpty()) {
                all.addAll(hosts);
            }
            for (JsonNode port : subset.path("ports")) {
                hosts.forEach(host -> all.add(withPort(host, Cells.integer(port, "port"))));
            }
        }
        return subsets.isEmpty() ? Cells.NONE : Cells.joinTruncated(all, 3, ",");
    }

    private static String withPort(String host, long port) {
        return host.contains(":") ? "[" + host + "]:" + port : host + ":" + port;
    }

    static TablePrinter endpointSlices() {
        return TablePrinterBuilder.withNameColumn()
                .text(
                        "AddressType",
                        "The type of the addresses: IPv4, IPv6 or FQDN.",
                        s -> Cells.text(s, "addressType"))
                .text("Ports", "The first few ports.", EndpointColumns::slicePorts)
                .text("Endpoints", "The first few addresses.", EndpointColumns::sliceAddresses)
                .age()
                .build();
    }

    private static String slicePorts(ObjectNode slice) {
        List<String> all = new ArrayList<>();
        slice.path("ports").forEach(port -> all.add(Cells.textOr(slicePort(port), port, "port")));
        return unsetIfEmpty(Cells.joinTruncated(all, 3, ","));
    }

    private static String slicePort(JsonNode port) {
        return Cells.has(port, "name") ? Cells.text(port, "name") : "*";
    }

    private static String sliceAddresses(ObjectNode slice) {
        List<String> all = new ArrayList<>();
        slice.path("endpoints").forEach(each -> all.addAll(Cells.strings(each.path("addresses"))));
        return unsetIfEmpty(Cells.joinTruncated(all, 3, ","));
    }

    private static String unsetIfEmpty(String text) {
        return text.isEmpty() ? Cells.UNSET : text;
    }
}
