package io.davit.cri.pods;

import io.davit.cri.api.CriClient;
import io.davit.cri.api.CriException;
import io.davit.cri.api.GrpcConnection;
import io.davit.cri.linux.NodeException;
import io.davit.kubelet.configuration.ContainerEnvironment;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.GRPCAction;
import io.fabric8.kubernetes.api.model.HTTPGetAction;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.LifecycleHandler;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.TCPSocketAction;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Runs the probes and lifecycle hooks of one container. */
record HandlerRunner(CriClient cri, Container container, String containerId, String podAddress) {

    private static final int MAX_OUTPUT_LENGTH = 10 * 1024;

    /**
     * @throws CriException if the runtime is unavailable, which does not count as a probe failure
     */
    ProbeResult runProbe(Probe probe) throws InterruptedException {
        Duration timeout = Duration.ofSeconds(Objects.requireNonNullElse(probe.getTimeoutSeconds(), 1));
        try {
            if (probe.getExec() != null) {
                return runExec(
                        ContainerEnvironment.expandLiteralEnvVars(
                                probe.getExec().getCommand(), container),
                        timeout);
            }
            if (probe.getHttpGet() != null) {
                return runHttpGet(probe.getHttpGet(), "kube-probe", timeout);
            }
            return probe.getGrpc() != null
                    ? runGrpc(probe.getGrpc(), timeout)
                    : runTcpSocket(probe.getTcpSocket(), timeout);
        } catch (IOException e) {
            return ProbeResult.failure(String.valueOf(e.getMessage()));
        } catch (NodeException e) {
            return new ProbeResult(ProbeResult.Status.UNKNOWN, String.valueOf(e.getMessage()));
        }
    }

    /** Runs a hook, and returns whether it succeeded. An HTTP hook succeeds with any status code. */
    boolean runHook(LifecycleHandler hook, Duration timeout) throws InterruptedException {
        try {
            if (hook.getExec() != null) {
                return runExec(hook.getExec().getCommand(), timeout).equals(ProbeResult.SUCCESS);
            }
            if (hook.getHttpGet() != null) {
                var _ = runHttpGet(hook.getHttpGet(), "kube-lifecycle", timeout);
            } else if (hook.getSleep() != null) {
                Thread.sleep(Duration.ofSeconds(Math.min(hook.getSleep().getSeconds(), timeout.toSeconds())));
            }
            return true;
        } catch (IOException | CriException | NodeException e) {
            return false;
        }
    }

    private ProbeResult runExec(List<String> command, Duration timeout) {
        try {
            CriClient.ExecResult result = cri.execSync(containerId, command, timeout);
            String output = result.output();
            return result.exitCode() == 0
                    ? ProbeResult.SUCCESS
                    : ProbeResult.failure(output.substring(0, Math.min(output.length(), MAX_OUTPUT_LENGTH)));
        } catch (CriException e) {
            if (e.isUnavailable()) {
                throw e;
            }
            return e.isTimeout()
                    ? ProbeResult.failure("command timed out: \"%s\" timed out after %ds"
                            .formatted(String.join(" ", command), timeout.toSeconds()))
                    : new ProbeResult(ProbeResult.Status.UNKNOWN, e.toRpcErrorMessage());
        }
    }

    private ProbeResult runGrpc(GRPCAction action, Duration timeout) {
        try {
            return GrpcConnection.isServing(
                            new InetSocketAddress(podAddress, action.getPort()), action.getService(), timeout)
                    ? ProbeResult.SUCCESS
                    : ProbeResult.failure("service unhealthy (responded with \"NOT_SERVING\")");
        } catch (CriException e) {
            return ProbeResult.failure(
                    "failed to connect service \"%s:%d\": %s".formatted(podAddress, action.getPort(), e.getMessage()));
        }
    }

    private ProbeResult runHttpGet(HTTPGetAction action, String agent, Duration timeout)
            throws IOException, InterruptedException {
        return new HttpProbe(action, resolveHost(action.getHost()), resolvePort(action.getPort()), agent).run(timeout);
    }

    private ProbeResult runTcpSocket(TCPSocketAction action, Duration timeout) {
        String host = resolveHost(action.getHost());
        int port = resolvePort(action.getPort());
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(new InetSocketAddress(host, port), (int) Math.min(Integer.MAX_VALUE, timeout.toMillis()));
            return ProbeResult.SUCCESS;
        } catch (IOException e) {
            return ProbeResult.failure("dial tcp %s:%d: connect: %s"
                    .formatted(host, port, String.valueOf(e.getMessage()).toLowerCase(Locale.ROOT)));
        }
    }

    private String resolveHost(@Nullable String host) {
        return host == null || host.isEmpty() ? podAddress : host;
    }

    private int resolvePort(IntOrString port) {
        return port.getIntVal() != null
                ? port.getIntVal()
                : container.getPorts().stream()
                        .filter(each -> port.getStrVal().equals(each.getName()))
                        .findFirst()
                        .orElseThrow(
                                () -> new NodeException("the container has no port named \"" + port.getStrVal() + "\""))
                        .getContainerPort();
    }
}
