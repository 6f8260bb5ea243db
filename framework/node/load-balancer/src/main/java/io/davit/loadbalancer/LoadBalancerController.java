package io.davit.loadbalancer;

import io.davit.model.internal.Loopback;
import io.davit.network.service.Frontend;
import io.davit.network.state.IpAddresses;
import io.davit.network.state.NetworkInformers;
import io.davit.operator.Events;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Assigns loopback addresses to LoadBalancer Services, as a cloud provider assigns public ones, and serves them and
 * node ports.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/services-networking/service/#loadbalancer">Services of type
 *     LoadBalancer</a>
 */
public final class LoadBalancerController implements Controller {

    /** The Event source and field manager, as with cloud providers. */
    private static final String COMPONENT_NAME = "service-controller";

    private static final int MAX_CANDIDATE_ADDRESSES = 16;
    private static final Duration RETRY_DELAY = Duration.ofMinutes(1);

    private final LoopbackRange loopbackRange;

    public LoadBalancerController(LoopbackRange loopbackRange) {
        this.loopbackRange = loopbackRange;
    }

    @Override
    public String name() {
        return "service-lb-controller";
    }

    @Override
    public Reconciler start(Cluster cluster) {
        ExternalTrafficRouter router =
                new ExternalTrafficRouter(cluster, NetworkInformers.of(cluster), new PodConnector(cluster.client()));
        LoadBalancerReconciler reconciler = new LoadBalancerReconciler(cluster, cluster.watch(Service.class), router);
        cluster.onStop(reconciler.nodePortListeners);
        cluster.onStop(reconciler.loadBalancerListeners);
        return reconciler::sync;
    }

    private final class LoadBalancerReconciler {

        private final Cluster cluster;
        private final Cache<Service> serviceCache;
        private final ExternalTrafficRouter router;
        private final ServiceListeners nodePortListeners = new ServiceListeners();
        private final ServiceListeners loadBalancerListeners = new ServiceListeners();

        LoadBalancerReconciler(Cluster cluster, Cache<Service> serviceCache, ExternalTrafficRouter router) {
            this.cluster = cluster;
            this.serviceCache = serviceCache;
            this.router = router;
        }

        Result sync(Key key) {
            Optional<Service> service =
                    serviceCache.get(key).filter(each -> each.getMetadata().getDeletionTimestamp() == null);
            boolean done = openNodePorts(key, service);
            if (service.filter(LoadBalancerController::wantsLoadBalancer).isPresent()) {
                done &= ensureLoadBalancer(key, service.get());
            } else if (loadBalancerListeners.close(key)) {
                service.ifPresent(left -> {
                    recordEvent(left, Events.Type.NORMAL, "DeletingLoadBalancer", "Deleting load balancer");
                    recordEvent(left, Events.Type.NORMAL, "DeletedLoadBalancer", "Deleted load balancer");
                });
            }
            return done ? Result.done() : Result.requeueAfter(RETRY_DELAY);
        }

        private boolean openNodePorts(Key key, Optional<Service> service) {
            Map<InetSocketAddress, Consumer<SocketChannel>> desired = new HashMap<>();
            service.stream()
                    .flatMap(LoadBalancerController::tcpFrontends)
                    .map(Frontend::nodePort)
                    .filter(port -> port > 0)
                    .forEach(port -> desired.put(Loopback.ipv4(port), client -> router.routeToNodePort(client, port)));
            try {
                nodePortListeners.sync(key, desired);
                return true;
            } catch (PortUnavailableException e) {
                service.ifPresent(found ->
                        recordEvent(found, Events.Type.WARNING, "NodePortUnavailable", String.valueOf(e.getMessage())));
                return false;
            }
        }

        private boolean ensureLoadBalancer(Key key, Service service) {
            try {
                String address = bindLoadBalancerAddress(key, service);
                if (!List.copyOf(IpAddresses.loadBalancerIps(service)).equals(List.of(address))) {
                    recordEvent(service, Events.Type.NORMAL, "EnsuringLoadBalancer", "Ensuring load balancer");
                    updateStatus(service, address);
                    recordEvent(service, Events.Type.NORMAL, "EnsuredLoadBalancer", "Ensured load balancer");
                }
                return true;
            } catch (PortUnavailableException | IllegalArgumentException e) {
                recordEvent(
                        service,
                        Events.Type.WARNING,
                        "SyncLoadBalancerFailed",
                        "Error syncing load balancer: failed to ensure load balancer: " + e.getMessage());
                return false;
            }
        }

        /** Listens on an address, preferably the one that the Service already has. */
        private synchronized String bindLoadBalancerAddress(Key key, Service service) throws PortUnavailableException {
            PortUnavailableException last = null;
            for (String address : candidateAddresses(key, service)) {
                Map<InetSocketAddress, Consumer<SocketChannel>> desired = new HashMap<>();
                tcpFrontends(service)
                        .map(each -> new InetSocketAddress(address, each.port().getPort()))
                        .forEach(at -> desired.put(at, client -> router.routeToLoadBalancer(client, at)));
                try {
                    loadBalancerListeners.sync(key, desired);
                    return address;
                } catch (PortUnavailableException e) {
                    if (!e.isInUse()) {
                        throw e;
                    }
                    last = e;
                }
            }
            if (last != null) {
                throw last;
            }
            throw new IllegalArgumentException("no free address in " + loopbackRange);
        }

        private List<String> candidateAddresses(Key key, Service service) {
            String requested = service.getSpec().getLoadBalancerIP();
            if (requested != null && !requested.isEmpty()) {
                if (!loopbackRange.contains(requested)) {
                    throw new IllegalArgumentException(
                            "spec.loadBalancerIP must be in %s, not %s".formatted(loopbackRange, requested));
                }
                return List.of(requested);
            }
            Set<String> used = new HashSet<>(loadBalancerListeners.addressesOfOtherServices(key));
            serviceCache.all().stream()
                    .filter(other -> !Key.of(other).equals(key))
                    .forEach(other -> used.addAll(IpAddresses.loadBalancerIps(other)));
            Stream<String> assigned =
                    IpAddresses.loadBalancerIps(service).stream().filter(loopbackRange::contains);
            return Stream.concat(assigned, loopbackRange.loadBalancerAddresses().filter(each -> !used.contains(each)))
                    .distinct()
                    .limit(MAX_CANDIDATE_ADDRESSES)
                    .toList();
        }

        private void updateStatus(Service service, String address) {
            Service status = new ServiceBuilder()
                    .withNewMetadata()
                    .withNamespace(service.getMetadata().getNamespace())
                    .withName(service.getMetadata().getName())
                    .endMetadata()
                    .withNewStatus()
                    .withNewLoadBalancer()
                    .addNewIngress()
                    .withIp(address)
                    .endIngress()
                    .endLoadBalancer()
                    .endStatus()
                    .build();
            cluster.api().applyStatus(Service.class, status, COMPONENT_NAME);
        }

        private void recordEvent(Service service, Events.Type type, String reason, String message) {
            cluster.events().from(COMPONENT_NAME).record(service, type, reason, message);
        }
    }

    /** Returns whether this controller handles the Service. A {@code loadBalancerClass} selects a different one. */
    private static boolean wantsLoadBalancer(Service service) {
        return "LoadBalancer".equals(service.getSpec().getType())
                && service.getSpec().getLoadBalancerClass() == null;
    }

    /** Returns the Service's TCP ports; other protocols cannot be forwarded to a pod. */
    private static Stream<Frontend> tcpFrontends(Service service) {
        return Frontend.of(service).stream().filter(each -> each.protocol().equals("TCP"));
    }
}
