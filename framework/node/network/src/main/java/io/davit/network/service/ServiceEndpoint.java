package io.davit.network.service;

import io.davit.operator.cache.Key;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointConditions;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointHints;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPort;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An endpoint of one Service port.
 *
 * @param node empty if it is not on a node
 * @param ready whether it accepts new connections
 * @param terminating whether it is terminating but still serving
 * @param forZones its zone hints; empty if it has none
 * @param forNodes its node hints; empty if it has none
 * @param pod null if it is not a pod
 */
public record ServiceEndpoint(
        String address,
        int port,
        String node,
        boolean ready,
        boolean terminating,
        Set<String> forZones,
        Set<String> forNodes,
        @Nullable Key pod) {

    /** Returns all endpoints of a port in any state, deduplicated by address. */
    public static List<ServiceEndpoint> of(Frontend frontend, List<EndpointSlice> slices) {
        String family = frontend.six() ? "IPv6" : "IPv4";
        Map<String, ServiceEndpoint> found = new LinkedHashMap<>();
        for (EndpointSlice slice : slices) {
            Optional<Integer> port =
                    family.equals(slice.getAddressType()) ? findPort(frontend, slice) : Optional.empty();
            port.ifPresent(number -> slice.getEndpoints().stream()
                    .filter(each -> !each.getAddresses().isEmpty())
                    .map(each -> of(each, number))
                    .forEach(each -> found.putIfAbsent(each.toString(), each)));
        }
        return List.copyOf(found.values());
    }

    private static Optional<Integer> findPort(Frontend frontend, EndpointSlice slice) {
        return slice.getPorts().stream()
                .filter(each -> Objects.requireNonNullElse(each.getName(), "").equals(frontend.portName())
                        && Frontend.protocolOrDefault(each.getProtocol()).equals(frontend.protocol()))
                .map(EndpointPort::getPort)
                .filter(Objects::nonNull)
                .findFirst();
    }

    private static ServiceEndpoint of(Endpoint endpoint, int port) {
        EndpointConditions conditions = endpoint.getConditions();
        boolean ready = conditions == null || !Boolean.FALSE.equals(conditions.getReady());
        boolean servingUnset = conditions == null || conditions.getServing() == null;
        boolean serving = servingUnset ? ready : conditions.getServing();
        EndpointHints hints = endpoint.getHints();
        return new ServiceEndpoint(
                endpoint.getAddresses().getFirst(),
                port,
                Objects.requireNonNullElse(endpoint.getNodeName(), ""),
                ready,
                serving && conditions != null && Boolean.TRUE.equals(conditions.getTerminating()),
                hints == null
                        ? Set.of()
                        : hints.getForZones().stream()
                                .map(each -> each.getName())
                                .collect(Collectors.toSet()),
                hints == null
                        ? Set.of()
                        : hints.getForNodes().stream()
                                .map(each -> each.getName())
                                .collect(Collectors.toSet()),
                toPodKey(endpoint.getTargetRef()));
    }

    private static @Nullable Key toPodKey(@Nullable ObjectReference reference) {
        return reference != null && "Pod".equals(reference.getKind())
                ? new Key(reference.getNamespace(), reference.getName())
                : null;
    }

    /** Returns the address and port, such as {@code 10.0.0.7:80} or {@code [fd00::7]:80}. */
    @Override
    public String toString() {
        return (Frontend.isIpv6(address) ? "[" + address + "]" : address) + ":" + port;
    }
}
