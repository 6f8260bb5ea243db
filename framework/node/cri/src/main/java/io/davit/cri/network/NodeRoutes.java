package io.davit.cri.network;

import io.davit.cri.linux.NodeException;
import io.davit.cri.linux.ProcessRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the node's gateway address in its pod CIDR and the routes to other nodes' pods. They are tagged, so other
 * routes are never modified.
 */
final class NodeRoutes {

    private static final Logger LOG = LoggerFactory.getLogger(NodeRoutes.class);
    private static final String ROUTE_PROTOCOL = "77";
    private static final String ADDRESS_LABEL = "lo:davit";

    private NodeRoutes() {}

    static void setGateway(String address) {
        if (!ProcessRunner.run("ip", "-4", "-o", "address", "show", "dev", "lo", "label", ADDRESS_LABEL)
                .contains(" " + address + "/")) {
            removeGateway();
            ProcessRunner.run("ip", "address", "add", address + "/32", "dev", "lo", "label", ADDRESS_LABEL);
        }
        Path forwarding = Path.of("/proc/sys/net/ipv4/ip_forward");
        try {
            Files.writeString(forwarding, "1");
        } catch (IOException e) {
            throw NodeException.of("cannot enable IP forwarding", e);
        }
    }

    static void removeGateway() {
        ProcessRunner.run("ip", "-4", "address", "flush", "dev", "lo", "label", ADDRESS_LABEL);
    }

    /**
     * Sets the routes.
     *
     * @param desired the node address for each pod CIDR
     */
    static void syncRoutes(Map<String, String> desired) {
        Map<String, String> existing = new HashMap<>();
        ProcessRunner.run("ip", "-4", "route", "show", "table", "all", "proto", ROUTE_PROTOCOL)
                .lines()
                .map(line -> line.split(" "))
                .forEach(words -> existing.put(words[0], words[2]));
        existing.forEach((range, node) -> {
            if (!node.equals(desired.get(range))) {
                ProcessRunner.run("ip", "route", "delete", range, "proto", ROUTE_PROTOCOL);
            }
        });
        desired.forEach((range, node) -> {
            try {
                if (!node.equals(existing.get(range))) {
                    ProcessRunner.run("ip", "route", "add", range, "via", node, "proto", ROUTE_PROTOCOL);
                }
            } catch (NodeException e) {
                LOG.warn(
                        "No route to the pods {} of the node at {}, which must be in this node's subnet: {}",
                        range,
                        node,
                        e.getMessage());
            }
        });
    }
}
