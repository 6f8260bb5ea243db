package io.davit.loadbalancer;

import io.davit.loadbalancer.http.ReverseProxy;
import io.davit.network.ingress.IngressAnnotations;
import io.davit.network.ingress.IngressMatcher;
import io.davit.network.ingress.IngressRoute;
import io.davit.network.state.NetworkInformers;
import io.davit.operator.Events;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.IngressClass;
import io.fabric8.kubernetes.api.model.networking.v1.IngressClassBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.IngressLoadBalancerIngress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Creates the IngressClass {@code davit}, and serves its Ingresses and those without a class at one address, on ports
 * 80 and 443.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/services-networking/ingress-controllers/">Ingress controllers</a>
 */
public final class IngressController implements Controller {

    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;
    private static final Duration RETRY_DELAY = Duration.ofMinutes(1);

    private static final Key INGRESS_CLASS_KEY = new Key(null, "davit");

    private final String listenAddress;
    private final boolean connectsToPodIps;

    /** Creates a controller that listens on loopback and reaches pods by port forwarding. */
    public IngressController(LoopbackRange range) {
        this(range.ingressAddress(), false);
    }

    private IngressController(String listenAddress, boolean connectsToPodIps) {
        this.listenAddress = listenAddress;
        this.connectsToPodIps = connectsToPodIps;
    }

    /** Returns a controller that listens on the address of a real node, from which pod IPs are reachable. */
    public static IngressController forRealNode(String address) {
        return new IngressController(address, true);
    }

    @Override
    public String name() {
        return "ingress-controller";
    }

    @Override
    public Reconciler start(Cluster cluster) {
        // first, so that it sees a new IngressClass before the class's Ingresses are reconciled
        NetworkInformers networkInformers = NetworkInformers.of(cluster);
        Cache<Ingress> ingresses = cluster.watch(Ingress.class);
        Cache<IngressClass> classes = cluster.watchAll(
                IngressClass.class,
                _ -> Stream.concat(
                                Stream.of(INGRESS_CLASS_KEY),
                                ingresses.all().stream().map(Key::of))
                        .toList());
        cluster.enqueue(INGRESS_CLASS_KEY);
        IngressReconciler reconciler = new IngressReconciler(cluster, ingresses, networkInformers);
        cluster.onStop(reconciler::close);
        return key -> key.equals(INGRESS_CLASS_KEY) ? ensureIngressClass(cluster, classes) : reconciler.sync(key);
    }

    /** The class is not marked as the default, so that it neither changes Ingresses nor competes with another class. */
    private Result ensureIngressClass(Cluster cluster, Cache<IngressClass> classes) {
        if (classes.get(INGRESS_CLASS_KEY).isEmpty()) {
            cluster.api()
                    .apply(
                            new IngressClassBuilder()
                                    .withNewMetadata()
                                    .withName(INGRESS_CLASS_KEY.name())
                                    .endMetadata()
                                    .withNewSpec()
                                    .withController(IngressMatcher.BUILT_IN_CONTROLLER)
                                    .endSpec()
                                    .build(),
                            name());
        }
        return Result.done();
    }

    private final class IngressReconciler {

        private final Cluster cluster;
        private final Cache<Ingress> ingressCache;
        private final NetworkInformers informers;
        private @Nullable ReverseProxy reverseProxy;

        IngressReconciler(Cluster cluster, Cache<Ingress> ingressCache, NetworkInformers informers) {
            this.cluster = cluster;
            this.ingressCache = ingressCache;
            this.informers = informers;
        }

        Result sync(Key key) {
            Optional<Ingress> ingress = ingressCache.get(key);
            closeIfUnused();
            return ingress.isEmpty() ? Result.done() : sync(ingress.get());
        }

        private Result sync(Ingress ingress) {
            IngressMatcher matcher = IngressMatcher.builtIn(informers.state());
            recordUnsupportedFeatureWarnings(ingress, matcher);
            try {
                if (matcher.serves(ingress)) {
                    startProxy();
                }
                if (!matcher.serves(ingress)
                        || matcher.findBlockedRoute(ingress).isPresent()) {
                    removeAddressFromStatus(ingress);
                } else if (!statusAddresses(ingress).equals(List.of(listenAddress))) {
                    updateStatus(ingress, List.of(listenAddress));
                    recordEvent(ingress, Events.Type.NORMAL, "Sync", "Scheduled for sync");
                }
                return Result.done();
            } catch (PortUnavailableException e) {
                recordEvent(ingress, Events.Type.WARNING, "SyncLoadBalancerFailed", String.valueOf(e.getMessage()));
                return Result.requeueAfter(RETRY_DELAY);
            }
        }

        private void recordUnsupportedFeatureWarnings(Ingress ingress, IngressMatcher matcher) {
            Optional<IngressRoute> blocked = matcher.findBlockedRoute(ingress);
            List<String> ignored = IngressAnnotations.ignoredAnnotations(ingress);
            if (blocked.isPresent()) {
                recordEvent(
                        ingress,
                        Events.Type.WARNING,
                        "UnsupportedAccessControl",
                        blocked.get() + ": install a controller that can, and select it with spec.ingressClassName");
            } else if (matcher.hasUnknownClass(ingress)) {
                recordEvent(
                        ingress,
                        Events.Type.WARNING,
                        "IngressClassNotFound",
                        "IngressClass %s does not exist: install its controller, or use the class %s"
                                .formatted(IngressMatcher.classOf(ingress), INGRESS_CLASS_KEY.name()));
            } else if (matcher.serves(ingress) && !ignored.isEmpty()) {
                recordEvent(
                        ingress,
                        Events.Type.WARNING,
                        "AnnotationsIgnored",
                        "Davit's Ingress controller ignores " + String.join(", ", ignored));
            }
        }

        /** Server-side apply removes only this controller's own address, and keeps that of another. */
        private void removeAddressFromStatus(Ingress ingress) {
            if (!statusAddresses(ingress).isEmpty()) {
                updateStatus(ingress, List.of());
            }
        }

        private synchronized void startProxy() throws PortUnavailableException {
            if (reverseProxy != null) {
                return;
            }
            ReverseProxy opened = new ReverseProxy(new IngressRoutes(
                    cluster,
                    informers,
                    connectsToPodIps
                            ? IngressRoutes.podIpResolver(informers)
                            : new PodConnector(cluster.client())::openTunnel));
            int port = HTTP_PORT;
            try {
                opened.listen(listenAddress, HTTP_PORT);
                port = HTTPS_PORT;
                opened.listenTls(listenAddress, HTTPS_PORT);
                reverseProxy = opened;
            } catch (RuntimeException e) {
                opened.close();
                throw PortUnavailableException.of(listenAddress, port, e);
            }
        }

        private synchronized void closeIfUnused() {
            if (ingressCache.all().stream().noneMatch(IngressMatcher.builtIn(informers.state())::serves)) {
                close();
            }
        }

        private synchronized void close() {
            if (reverseProxy != null) {
                reverseProxy.close();
                reverseProxy = null;
            }
        }

        private void updateStatus(Ingress ingress, List<String> addresses) {
            Ingress status = new IngressBuilder()
                    .withNewMetadata()
                    .withNamespace(ingress.getMetadata().getNamespace())
                    .withName(ingress.getMetadata().getName())
                    .endMetadata()
                    .withNewStatus()
                    .withNewLoadBalancer()
                    .withIngress(addresses.stream()
                            .map(each -> new IngressLoadBalancerIngress(null, each, null))
                            .toList())
                    .endLoadBalancer()
                    .endStatus()
                    .build();
            cluster.api().applyStatus(Ingress.class, status, name());
        }

        private void recordEvent(Ingress ingress, Events.Type type, String reason, String message) {
            cluster.events().from(name()).record(ingress, type, reason, message);
        }
    }

    private static List<String> statusAddresses(Ingress ingress) {
        return ingress.getStatus() == null || ingress.getStatus().getLoadBalancer() == null
                ? List.of()
                : ingress.getStatus().getLoadBalancer().getIngress().stream()
                        .map(IngressLoadBalancerIngress::getIp)
                        .toList();
    }
}
