package io.davit.loadbalancer;

import io.davit.loadbalancer.http.HttpRouter;
import io.davit.model.name.Simulation;
import io.davit.network.ConnectionTrace;
import io.davit.network.Connections;
import io.davit.network.EndpointSelector;
import io.davit.network.Step;
import io.davit.network.ingress.IngressCertificate;
import io.davit.network.ingress.IngressMatcher;
import io.davit.network.ingress.IngressRoute;
import io.davit.network.ingress.Request;
import io.davit.network.state.IpAddresses;
import io.davit.network.state.NetworkInformers;
import io.davit.network.state.NetworkState;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.pki.Credential;
import io.fabric8.kubernetes.api.model.Secret;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Routes requests according to the cluster's Ingresses. */
final class IngressRoutes implements HttpRouter {

    private static final Logger LOG = LoggerFactory.getLogger(IngressRoutes.class);

    private final Cluster cluster;
    private final NetworkInformers informers;
    private final PodAddressResolver addressResolver;
    private final EndpointSelector endpointSelector = new EndpointSelector();

    IngressRoutes(Cluster cluster, NetworkInformers informers, PodAddressResolver addressResolver) {
        this.cluster = cluster;
        this.informers = informers;
        this.addressResolver = addressResolver;
    }

    /** Resolves a pod's port to the address to connect to. */
    interface PodAddressResolver {
        InetSocketAddress resolve(ConnectionTrace.PodPort podPort) throws IOException;
    }

    /** Returns a resolver that connects directly to the pod IP. Simulated pods may be left from an earlier start. */
    static PodAddressResolver podIpResolver(NetworkInformers informers) {
        return podPort -> informers.state().pod(podPort.podKey()).stream()
                .filter(pod -> pod.getStatus().getContainerStatuses().stream()
                        .noneMatch(container -> Simulation.isSimulated(container.getContainerID())))
                .flatMap(pod -> IpAddresses.ipsOf(pod).stream())
                .findFirst()
                .map(address -> new InetSocketAddress(InetAddress.ofLiteral(address), podPort.port()))
                .orElseThrow(() -> new IOException("pod " + podPort.podKey() + " is simulated or has no address"));
    }

    @Override
    public Destination route(String client, Request request) throws IOException {
        NetworkState network = informers.state();
        IngressMatcher matcher = IngressMatcher.builtIn(network);
        IngressRoute route = matcher.route(request);
        if (route instanceof IngressRoute.HttpsRedirect) {
            return new HttpsRedirect();
        }
        if (!(route instanceof IngressRoute.ToService service)) {
            return new Rejection(route instanceof IngressRoute.NoMatch ? 404 : 503, route.toString());
        }
        ConnectionTrace trace = new Connections(network).trace(client, request, matcher);
        Optional<ConnectionTrace.Branch> branch = endpointSelector.select(trace, cluster.now());
        Optional<ConnectionTrace.PodPort> podPort = branch.flatMap(ConnectionTrace.Branch::reachedPort);
        if (podPort.isPresent()) {
            return new Backend(addressResolver.resolve(podPort.get()), service.path());
        }
        Optional<Step> end = branch.flatMap(ConnectionTrace.Branch::failedStep).or(trace::decisiveStep);
        boolean dropped = end.filter(step -> step.result() == Step.Result.DROPS).isPresent();
        return new Rejection(
                dropped ? 504 : 503,
                end.map(Step::because).orElse("the endpoint of " + service.service() + " is not a pod"));
    }

    @Override
    public Optional<Credential> findCertificate(String host) {
        Map<Key, Optional<Secret>> read = new HashMap<>();
        Function<Key, Optional<Secret>> secrets = key -> read.computeIfAbsent(key, this::fetchSecret);
        IngressCertificate certificate = IngressCertificate.of(host, informers.state(), secrets);
        Key secret = certificate.secretKey();
        if (secret == null || !certificate.problem().isEmpty()) {
            LOG.info("no certificate for host={} because={}", host, certificate.problem());
            return Optional.empty();
        }
        return secrets.apply(secret).map(Secret::getData).flatMap(data -> parseCredential(secret, data));
    }

    private Optional<Secret> fetchSecret(Key key) {
        return Optional.ofNullable(cluster.client()
                .secrets()
                .inNamespace(key.namespace())
                .withName(key.name())
                .get());
    }

    private static Optional<Credential> parseCredential(Key secret, Map<String, String> data) {
        try {
            return Optional.of(Credential.fromPem(decodeEntry(data, "tls.crt"), decodeEntry(data, "tls.key")));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            LOG.info("no certificate in secret={} because={}", secret, e.getMessage());
            return Optional.empty();
        }
    }

    private static byte[] decodeEntry(Map<String, String> data, String name) {
        return Base64.getMimeDecoder().decode(data.getOrDefault(name, ""));
    }
}
