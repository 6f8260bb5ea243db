package io.davit.balancer;

import io.davit.balancer.http.ReverseProxy;
import io.davit.network.ingress.IngressMatcher;
import io.davit.network.state.NetworkInformers;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.controller.Cluster;
import io.davit.operator.runtime.controller.Controller;
import io.davit.operator.runtime.event.EventRecorder;
import io.davit.operator.runtime.informer.InformerCache;
import io.davit.operator.runtime.watch.Key;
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
    public Reconcile start(Cluster cluster) {
        // first, so that it sees a new IngressClass before the class's Ingresses are reconciled
        NetworkInformers live = NetworkInformers.of(cluster);
        InformerCache<Ingress> ingresses = cluster.watch(Ingress.class, Key::of);
        cluster.watchAll(
                IngressClass.class, any -> ingresses.all().stream().map(Key::of).toList());
        Work work = new Work(cluster, ingresses, live);
        cluster.onStop(work::close);
        return work::attend;
    }

    private final class Work {

        private final Cluster cluster;
        private final InformerCache<Ingress> ingresses;
        private final NetworkInformers live;
        private @Nullable ReverseProxy server;

        Work(Cluster cluster, InformerCache<Ingress> ingresses, NetworkInformers live) {
            this.cluster = cluster;
            this.ingresses = ingresses;
            this.live = live;
        }

        Next attend(Key key) {
            Optional<Ingress> ingress = ingresses.get(key);
            closeIfUnused();
            return ingress.isEmpty() ? Next.change() : attend(ingress.get());
        }

        private Next attend(Ingress ingress) {
            boolean served = new IngressMatcher(live.state()).serves(ingress);
            try {
                if (served) {
                    open();
                }
                List<String> wanted = served ? List.of(address) : List.of();
                if (!told(ingress).equals(wanted)) {
                    report(ingress, wanted);
                    if (served) {
                        tell(ingress, EventRecorder.Type.Normal, "Sync", "Scheduled for sync");
                    }
                }
                return Next.change();
            } catch (PortUnavailableException e) {
                tell(ingress, EventRecorder.Type.Warning, "SyncLoadBalancerFailed", String.valueOf(e.getMessage()));
                return Next.after(PAUSE);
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
            cluster.api().applyStatus(Kind.of(Ingress.class), cluster.api().tree(status), name());
        }

        private void tell(Ingress ingress, EventRecorder.Type type, String reason, String message) {
            cluster.events().record(ingress, name(), type, reason, message);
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
