package io.davit.cri.network;

import io.davit.cri.linux.HostInfo;
import io.davit.cri.linux.NodeException;
import io.davit.cri.linux.ProcessRunner;
import io.davit.network.service.Frontend;
import io.davit.network.service.PortRules;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the conntrack entries of UDP flows that no longer lead to an endpoint of their Service, as kube-proxy does.
 * Each datagram renews its entry, so a client that keeps its socket would never reach another endpoint.
 */
final class ConntrackCleaner {

    private static final Logger LOG = LoggerFactory.getLogger(ConntrackCleaner.class);
    private static final Pattern CONNTRACK_ENTRY_PATTERN =
            Pattern.compile("dst=(\\S+) sport=\\d+ dport=(\\d+) .*?src=(\\S+) dst=\\S+ sport=(\\d+)");

    /** Stands for every address of the node in the target of a node port. */
    static final String ANY_NODE_ADDRESS = "";

    record Target(String address, int port) {}

    /** @param endpoint the destination after NAT */
    record Flow(Target service, Target endpoint) {}

    private Map<Target, Set<Target>> lastEndpoints = Map.of();
    private boolean lastCleanFailed;

    /** Must be called after the rules for these ports are applied. A failure is retried by the next call. */
    void deleteStaleFlows(List<PortRules> ports) {
        Map<Target, Set<Target>> current = udpEndpointsByService(ports);
        if (current.equals(lastEndpoints)) {
            return;
        }
        Map<Target, Set<Target>> all = new HashMap<>(current);
        lastEndpoints.keySet().forEach(removed -> all.putIfAbsent(removed, Set.of()));
        try {
            String table = ProcessRunner.run("conntrack", "-L", "-f", "ipv4", "-p", "udp");
            findStaleFlows(
                            table,
                            all,
                            address -> HostInfo.findInterfaceByAddress(address).isPresent())
                    .forEach(ConntrackCleaner::delete);
            lastEndpoints = current;
            lastCleanFailed = false;
        } catch (NodeException e) {
            if (!lastCleanFailed) {
                LOG.warn("UDP clients may keep sending to removed endpoints: {}", e.getMessage());
            }
            lastCleanFailed = true;
        }
    }

    /**
     * Makes the next call check the table even if no Service has changed, for flows that began while the rules were
     * lost.
     */
    void requestRecheck() {
        lastEndpoints = lastEndpoints.keySet().stream().collect(Collectors.toMap(service -> service, key -> Set.of()));
    }

    /** @param table the output of {@code conntrack -L} */
    static List<Flow> findStaleFlows(String table, Map<Target, Set<Target>> endpoints, Predicate<String> isLocal) {
        return CONNTRACK_ENTRY_PATTERN
                .matcher(table)
                .results()
                .map(entry -> new Flow(
                        new Target(entry.group(1), Integer.parseInt(entry.group(2))),
                        new Target(entry.group(3), Integer.parseInt(entry.group(4)))))
                .distinct()
                .filter(flow -> {
                    Set<Target> valid = endpoints.get(flow.service());
                    Target nodePort =
                            new Target(ANY_NODE_ADDRESS, flow.service().port());
                    if (valid == null
                            && endpoints.containsKey(nodePort)
                            && isLocal.test(flow.service().address())) {
                        valid = endpoints.get(nodePort);
                    }
                    return valid != null && !valid.contains(flow.endpoint());
                })
                .toList();
    }

    private static Map<Target, Set<Target>> udpEndpointsByService(List<PortRules> ports) {
        Map<Target, Set<Target>> all = new HashMap<>();
        for (PortRules port : ports) {
            Frontend frontend = port.frontend();
            if (frontend.protocol().equals("UDP") && !frontend.six()) {
                Set<Target> endpoints = Stream.concat(
                                port.usableEndpoints().clusterEndpoints().stream(),
                                port.usableEndpoints().localEndpoints().stream())
                        .map(each -> new Target(each.address(), each.port()))
                        .collect(Collectors.toSet());
                frontend.addresses()
                        .forEach(address ->
                                all.put(new Target(address, frontend.port().getPort()), endpoints));
                if (frontend.nodePort() > 0) {
                    all.put(new Target(ANY_NODE_ADDRESS, frontend.nodePort()), endpoints);
                }
            }
        }
        return all;
    }

    private static void delete(Flow flow) {
        try {
            ProcessRunner.run(
                    "conntrack",
                    "-D",
                    "--proto=udp",
                    "--orig-dst=" + flow.service().address(),
                    "--orig-port-dst=" + flow.service().port(),
                    "--reply-src=" + flow.endpoint().address(),
                    "--reply-port-src=" + flow.endpoint().port());
        } catch (NodeException e) {
            if (!String.valueOf(e.getMessage()).contains(" 0 flow entries")) { // otherwise they have expired
                throw e;
            }
        }
    }
}
