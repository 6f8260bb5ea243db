package io.davit.scheduler.predicates;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** A container's {@code hostPort}. */
public record HostPort(String address, String protocol, int port) {

    private static final String ANY_ADDRESS = "0.0.0.0";

    /** Returns the host ports of the pod's containers that run concurrently. */
    public static List<HostPort> of(PodSpec pod) {
        Stream<Container> sidecars =
                pod.getInitContainers().stream().filter(each -> "Always".equals(each.getRestartPolicy()));
        return Stream.concat(pod.getContainers().stream(), sidecars)
                .flatMap(container -> container.getPorts().stream())
                .filter(port -> port.getHostPort() != null && port.getHostPort() > 0)
                .map(HostPort::of)
                .toList();
    }

    private static HostPort of(ContainerPort port) {
        String address = Objects.requireNonNullElse(port.getHostIP(), "");
        return new HostPort(
                address.isEmpty() ? ANY_ADDRESS : address,
                Objects.requireNonNullElse(port.getProtocol(), "TCP"),
                port.getHostPort());
    }

    /** Returns whether the two ports conflict on one node. */
    public boolean conflictsWith(HostPort other) {
        return port == other.port
                && protocol.equals(other.protocol)
                && (address.equals(other.address) || address.equals(ANY_ADDRESS) || other.address.equals(ANY_ADDRESS));
    }
}
