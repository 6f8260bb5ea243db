package io.davit.kubelet.simulation;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Probe;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Builds kubelet's messages for the failed probes of a simulated container. */
final class ProbeMessages {

    private ProbeMessages() {}

    /**
     * @param listening whether the container accepts connections
     */
    static String failureMessage(Pod pod, Container container, Probe probe, boolean listening) {
        String host = pod.getStatus() == null
                ? ""
                : Objects.requireNonNullElse(pod.getStatus().getPodIP(), "");
        if (probe.getHttpGet() != null) {
            if (listening) {
                return "HTTP probe failed with statuscode: 503";
            }
            String address =
                    host + ":" + resolvePort(container, probe.getHttpGet().getPort());
            String scheme = Objects.requireNonNullElse(probe.getHttpGet().getScheme(), "HTTP")
                            .equals("HTTPS")
                    ? "https"
                    : "http";
            String path = Objects.requireNonNullElse(probe.getHttpGet().getPath(), "/");
            return "Get \"%s://%s%s\": %s".formatted(scheme, address, path, connectionRefusedMessage(address));
        }
        if (probe.getTcpSocket() != null) {
            return connectionRefusedMessage(
                    host + ":" + resolvePort(container, probe.getTcpSocket().getPort()));
        }
        if (probe.getGrpc() != null) {
            return listening
                    ? "service unhealthy (responded with \"NOT_SERVING\")"
                    : "timeout: failed to connect service \"%s:%d\" within %ds: context deadline exceeded"
                            .formatted(
                                    host,
                                    probe.getGrpc().getPort(),
                                    Objects.requireNonNullElse(probe.getTimeoutSeconds(), 1));
        }
        return ""; // The command printed nothing.
    }

    private static String connectionRefusedMessage(String address) {
        return "dial tcp " + address + ": connect: connection refused";
    }

    private static @Nullable Object resolvePort(Container container, IntOrString port) {
        return port.getStrVal() == null
                ? port.getIntVal()
                : container.getPorts().stream()
                        .filter(each -> port.getStrVal().equals(each.getName()))
                        .map(ContainerPort::getContainerPort)
                        .findFirst()
                        .orElse(0);
    }
}
