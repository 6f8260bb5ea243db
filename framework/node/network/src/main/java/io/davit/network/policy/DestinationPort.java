package io.davit.network.policy;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The destination port of a connection: the pod's port, not the Service's.
 *
 * @param names the names that the pod's containers give it
 */
public record DestinationPort(int number, String protocol, List<String> names) {

    /** Returns a port with its names in the pod. */
    public static DestinationPort of(int number, String protocol, Pod pod) {
        return new DestinationPort(
                number,
                protocol,
                containerPorts(pod)
                        .filter(port -> port.getContainerPort() == number
                                && protocolOrDefault(port).equals(protocol))
                        .map(ContainerPort::getName)
                        .filter(Objects::nonNull)
                        .toList());
    }

    /** Returns the ports of the pod's app and sidecar containers. */
    public static Stream<ContainerPort> containerPorts(Pod pod) {
        return Stream.concat(
                        pod.getSpec().getContainers().stream(),
                        pod.getSpec().getInitContainers().stream()
                                .filter(each -> "Always".equals(each.getRestartPolicy())))
                .map(Container::getPorts)
                .flatMap(List::stream);
    }

    public static String protocolOrDefault(ContainerPort port) {
        return Objects.requireNonNullElse(port.getProtocol(), "TCP");
    }
}
