package io.davit.controllers.endpoints;

import io.davit.controllers.workloads.PodStates;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.ObjectReferenceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodIP;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A pod that backs a Service.
 *
 * @param ports the Service's ports that the pod provides
 */
record PodEndpoint(Pod pod, List<Port> ports, boolean serving, boolean terminating, boolean publishNotReady) {

    /**
     * @param name empty for a Service's only port
     */
    record Port(
            String name,
            String protocol,
            int number,
            @Nullable String appProtocol) {}

    static PodEndpoint of(Service service, Pod pod) {
        return new PodEndpoint(
                pod,
                service.getSpec().getPorts().stream()
                        .flatMap(port -> resolvePort(port, pod).stream())
                        .toList(),
                PodStates.isReady(pod),
                pod.getMetadata().getDeletionTimestamp() != null,
                Boolean.TRUE.equals(service.getSpec().getPublishNotReadyAddresses()));
    }

    /** Returns whether the endpoint may receive new connections. */
    boolean isReady() {
        return publishNotReady || (serving && !terminating);
    }

    /** Returns the pod's IP address of one family; empty if it has none. */
    Optional<String> findAddress(boolean ipv6) {
        Stream<String> all = Stream.concat(
                Stream.ofNullable(pod.getStatus().getPodIP()),
                pod.getStatus().getPodIPs().stream().map(PodIP::getIp));
        return all.filter(address -> !address.isEmpty() && address.contains(":") == ipv6)
                .findFirst();
    }

    /** Returns the pod's host name, if it has one within the Service's subdomain. */
    @Nullable
    String hostname(Service service) {
        String hostname = pod.getSpec().getHostname();
        boolean hasHostname = hostname != null
                && !hostname.isEmpty()
                && service.getMetadata().getName().equals(pod.getSpec().getSubdomain());
        return hasHostname ? hostname : null;
    }

    ObjectReference targetRef() {
        return new ObjectReferenceBuilder()
                .withKind("Pod")
                .withNamespace(pod.getMetadata().getNamespace())
                .withName(pod.getMetadata().getName())
                .withUid(pod.getMetadata().getUid())
                .build();
    }

    private static Optional<Port> resolvePort(ServicePort port, Pod pod) {
        String protocol = Objects.requireNonNullElse(port.getProtocol(), "TCP");
        Optional<Integer> number = port.getTargetPort() == null
                ? Optional.of(port.getPort())
                : port.getTargetPort().getIntVal() != null
                        ? Optional.of(port.getTargetPort().getIntVal())
                        : findNamedPort(pod, port.getTargetPort().getStrVal(), protocol);
        return number.map(found ->
                new Port(Objects.requireNonNullElse(port.getName(), ""), protocol, found, port.getAppProtocol()));
    }

    private static Optional<Integer> findNamedPort(Pod pod, String name, String protocol) {
        List<ContainerPort> ports = new ArrayList<>();
        pod.getSpec().getContainers().forEach(container -> ports.addAll(container.getPorts()));
        pod.getSpec().getInitContainers().stream()
                .filter(container -> "Always".equals(container.getRestartPolicy()))
                .forEach(container -> ports.addAll(container.getPorts()));
        return ports.stream()
                .filter(port -> name.equals(port.getName())
                        && protocol.equals(Objects.requireNonNullElse(port.getProtocol(), "TCP")))
                .map(ContainerPort::getContainerPort)
                .findFirst();
    }
}
