package io.davit.balancer;

import io.davit.balancer.http.ReverseProxy;
import io.davit.network.ingress.IngressMatcher;
import io.davit.network.state.NetworkInformers;
import io.davit.operator.Events;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.IngressClass;
import io.fabric8.kubernetes.api.model.networking.v1.IngressLoadBalancerIngress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Serves all Ingresses at one address, on ports 80 and 443.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/services-networking/ingress-controllers/">Ingress controllers</a>
 */
public final class IngressController implements Controller {

    private static final int HTTP = 80;
    private static final int HTTPS = 443;
    private static final Duration PAUSE = Duration.ofMinutes(1);

    private final String address;
    private final boolean direct;

    /** Creates a controller that listens on loopback and reaches pods by port forwarding. */
    public IngressController(LoopbackRange range) {
        this(range.ofIngresses(), false);
    }

    private IngressController(String address, boolean direct) {
        this.address = address;
        this.direct = direct;
    }

    /** Returns a controller that listens on the address of a real node, from which pod IPs are reachable. */
    public static IngressController onNode(String address) {
        return new IngressController(address, true);
    }

    @Override
    public String name() {
        return "ingress-controller";
    }

    @Override
    public Reconciler start(Cluster cluster) {
        // first, so that it sees a new IngressClass before the class's Ingresses are reconciled
        NetworkInformers live = NetworkInformers.of(cluster);
        Cache<Ingress> ingresses = cluster.watch(Ingress.class);
        cluster.watchAll(
                IngressClass.class, any -> ingresses.all().stream().map(Key::of).toList());
        Work work = new Work(cluster, ingresses, live);
        cluster.onStop(work::close);
        return work::attend;
    }

    private final class Work {

        private final Cluster cluster;
        private final Cache<Ingress> ingresses;
        private final NetworkInformers live;
        private @Nullable ReverseProxy server;

        Work(Cluster cluster, Cache<Ingress> ingresses, NetworkInformers live) {
            this.cluster = cluster;
            this.ingresses = ingresses;
            this.live = live;
        }

        Result attend(Key key) {
            Optional<Ingress> ingress = ingresses.get(key);
            closeIfUnused();
            return ingress.isEmpty() ? Result.done() : attend(ingress.get());
        }

        private Result attend(Ingress ingress) {
            boolean served = new IngressMatcher(live.state()).serves(ingress);
            try {
                if (served) {
                    open();
                }
                List<String> wanted = served ? List.of(address) : List.of();
                if (!told(ingress).equals(wanted)) {
                    report(ingress, wanted);
                    if (served) {
                        tell(ingress, Events.Type.NORMAL, "Sync", "Scheduled for sync");
                    }
                }
                return Result.done();
            } catch (PortUnavailableException e) {
                tell(ingress, Events.Type.WARNING, "SyncLoadBalancerFailed", String.valueOf(e.getMessage()));
                return Result.requeueAfter(PAUSE);
            }
        }

        private synchronized void open() throws PortUnavailableException {
            if (server != null) {
                return;
            }
            ReverseProxy opened = new ReverseProxy(new IngressRoutes(
                    cluster, live, direct ? IngressRoutes.direct(live) : new PodConnector(cluster.client())::tunnel));
            int port = HTTP;
            try {
                opened.listen(address, HTTP);
                port = HTTPS;
                opened.listenSecurely(address, HTTPS);
                server = opened;
            } catch (RuntimeException e) {
                opened.close();
                throw PortUnavailableException.of(address, port, e);
            }
        }

        private synchronized void closeIfUnused() {
            if (ingresses.size() == 0) {
                close();
            }
        }

        private synchronized void close() {
            if (server != null) {
                server.close();
                server = null;
            }
        }

        private void report(Ingress ingress, List<String> addresses) {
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

        private void tell(Ingress ingress, Events.Type type, String reason, String message) {
            cluster.events().from(name()).record(ingress, type, reason, message);
        }
    }

    private static List<String> told(Ingress ingress) {
        return ingress.getStatus() == null || ingress.getStatus().getLoadBalancer() == null
                ? List.of()
                : ingress.getStatus().getLoadBalancer().getIngress().stream()
                        .map(IngressLoadBalancerIngress::getIp)
                        .toList();
    }
}
