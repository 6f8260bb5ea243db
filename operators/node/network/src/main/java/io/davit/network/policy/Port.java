package io.davit.network.policy;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The port that a connection comes to: a pod's, not a Service's.
 *
 * @param names what the pod's containers call it
 */
public record Port(int number, String protocol, List<String> names) {

    /** A port with the names that it has in the pod. */
    public static Port of(int number, String protocol, Pod pod) {
        return new Port(
                number,
                protocol,
                declared(pod)
                        .filter(port -> port.getContainerPort() == number
                                && protocol(port).equals(protocol))
                        .map(ContainerPort::getName)
                        .filter(Objects::nonNull)
                        .toList());
    }

    /** Of all containers that run as long as the pod does. */
    public static Stream<ContainerPort> declared(Pod pod) {
        return Stream.concat(
                        pod.getSpec().getContainers().stream(),
                        pod.getSpec().getInitContainers().stream()
                                .filter(each -> "Always".equals(each.getRestartPolicy())))
                .map(Container::getPorts)
                .flatMap(List::stream);
    }

    public static String protocol(ContainerPort port) {
        return Objects.requireNonNullElse(port.getProtocol(), "TCP");
    }
}
