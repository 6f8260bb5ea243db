package io.davit.kubelet.simulation;

import io.davit.kubelet.access.ClusterView;
import io.davit.kubelet.simulation.shell.ShellEnvironment;
import io.davit.model.name.Ip;
import io.davit.network.ConnectionException;
import io.davit.network.ConnectionTrace;
import io.davit.network.Connections;
import io.davit.network.EndpointSelector;
import io.davit.network.Step;
import io.davit.network.dns.ClusterDnsZone;
import io.davit.network.dns.PodResolverConfig;
import io.davit.network.state.IpAddresses;
import io.davit.operator.cache.Key;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The network as seen by a simulated pod: itself, other pods and Services. Nothing outside the cluster is reachable.
 */
final class SimulatedNetwork implements ShellEnvironment {

    private static final String LOOPBACK_ADDRESS = "127.0.0.1";

    private final ClusterView clusterView;
    private final SimulatedServers servers;
    private final EndpointSelector endpointSelector;
    private final Pod pod;

    SimulatedNetwork(ClusterView clusterView, SimulatedServers servers, EndpointSelector endpointSelector, Pod pod) {
        this.clusterView = clusterView;
        this.servers = servers;
        this.endpointSelector = endpointSelector;
        this.pod = pod;
    }

    @Override
    public Instant now() {
        return clusterView.now();
    }

    @Override
    public void sleep(Duration time) throws InterruptedException {
        Thread.sleep(time);
    }

    @Override
    public List<String> resolveHost(String name) {
        return name.equals("localhost")
                ? List.of(LOOPBACK_ADDRESS)
                : PodResolverConfig.of(pod)
                        .resolve(name, new ClusterDnsZone(clusterView.networkState()))
                        .addresses();
    }

    @Override
    public HttpResult httpGet(String host, int port, String path) throws IOException {
        boolean isHostName = Ip.lenient(host) == null;
        List<String> addresses = isHostName ? resolveHost(host) : List.of(host);
        if (addresses.isEmpty()) {
            throw unknownHost(host);
        }
        String address = addresses.getFirst();
        if (address.equals(LOOPBACK_ADDRESS) || IpAddresses.ipsOf(pod).contains(address)) {
            return sendToPod(pod, host, port, path);
        }
        ConnectionTrace trace = traceConnection(host, port);
        Optional<ConnectionTrace.Branch> branch = endpointSelector.select(trace, now());
        Optional<Step> end = branch.isPresent() ? branch.get().failedStep() : trace.decisiveStep();
        if (isHostName && end.filter(step -> step.name().equals(Step.DNS)).isPresent()) {
            throw unknownHost(host);
        }
        if (end.isPresent() && end.get().result() == Step.Result.DROPS) {
            throw connectFailure(host, "Connection timed out");
        }
        ConnectionTrace.PodPort podPort = branch.flatMap(ConnectionTrace.Branch::reachedPort)
                .orElseThrow(() -> connectFailure(host, end.isPresent() ? "Connection refused" : "No route to host"));
        Pod existing = clusterView
                .networkState()
                .pod(podPort.podKey())
                .orElseThrow(() -> connectFailure(host, "Connection refused"));
        return sendToPod(existing, host, podPort.port(), path);
    }

    private ConnectionTrace traceConnection(String host, int port) throws ConnectException {
        Pod existing = clusterView.networkState().pod(Key.of(pod)).orElse(pod);
        try {
            return new Connections(clusterView.networkState())
                    .trace(existing, (host.contains(":") ? "[" + host + "]" : host) + ":" + port);
        } catch (ConnectionException e) {
            throw connectFailure(host, "Connection refused");
        }
    }

    private HttpResult sendToPod(Pod to, String host, int port, String path) throws ConnectException {
        try {
            return servers.httpGet(to, port, path);
        } catch (ConnectException e) {
            throw connectFailure(host, "Connection refused");
        }
    }

    private static IOException unknownHost(String host) {
        return new IOException("bad address '" + host + "'");
    }

    private static ConnectException connectFailure(String host, String reason) {
        return new ConnectException("can't connect to remote host (" + host + "): " + reason);
    }
}
