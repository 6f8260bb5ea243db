package io.davit.cri.network;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.kubelet.volumes.LocalVolumeProvisioner;
import io.davit.network.state.IpAddresses;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.davit.operator.runtime.api.Kind;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Service;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Assigns the addresses of the ready nodes to LoadBalancer Services; the nodes' rules then forward to the endpoints. If
 * Services share a port, the oldest wins.
 */
public final class NodeLoadBalancerController implements Controller {

    private static final String COMPONENT_NAME = "service-controller";
    private static final Key QUEUE_KEY = new Key(null, "services");
    private static final String EXCLUDE_LABEL = "node.kubernetes.io/exclude-from-external-load-balancers";

    private final Set<Integer> reservedPorts;

    /**
     * @param reservedPorts the node TCP ports that Services may not use
     */
    public NodeLoadBalancerController(Set<Integer> reservedPorts) {
        this.reservedPorts = reservedPorts;
    }

    @Override
    public String name() {
        return "service-lb-controller";
    }

    @Override
    public Reconciler start(Cluster cluster) {
        Cache<Service> services = cluster.watch(Service.class, changed -> QUEUE_KEY);
        Cache<Node> nodes = cluster.watch(Node.class, changed -> QUEUE_KEY);
        return key -> {
            List<Node> eligible = nodes.all().stream()
                    .filter(NodeLoadBalancerController::isEligible)
                    .toList();
            Map<String, String> ownersByPort = new HashMap<>();
            reservedPorts.forEach(port -> ownersByPort.put(port + "/TCP", "the node itself"));
            services.all().stream()
                    .filter(each -> "LoadBalancer".equals(each.getSpec().getType())
                            && each.getSpec().getLoadBalancerClass() == null)
                    .sorted(Comparator.comparing((Service each) ->
                                    IpAddresses.loadBalancerIps(each).isEmpty())
                            .thenComparing(each -> each.getMetadata().getCreationTimestamp()))
                    .forEach(service -> updateStatus(
                            cluster,
                            service,
                            tryReservePorts(cluster, service, ownersByPort)
                                    ? selectAddresses(cluster, service, eligible)
                                    : List.of()));
            return Result.done();
        };
    }

    private static boolean isEligible(Node node) {
        return !node.getMetadata().getLabels().containsKey(EXCLUDE_LABEL)
                && node.getStatus().getConditions().stream()
                        .anyMatch(each -> each.getType().equals("Ready")
                                && each.getStatus().equals("True"));
    }

    /** Returns the addresses of the nodes that restrict the Service to its source ranges, if it has any. */
    private static List<String> selectAddresses(Cluster cluster, Service service, List<Node> nodes) {
        List<String> addresses = new ArrayList<>();
        for (Node node : nodes) {
            IpAddresses.ipsOf(node).stream()
                    .findFirst()
                    .ifPresent(address -> findSourceRangeProblem(service, node, address)
                            .ifPresentOrElse(
                                    problem -> warn(
                                            cluster,
                                            service,
                                            "node %s is left out, because %s"
                                                    .formatted(
                                                            node.getMetadata().getName(), problem)),
                                    () -> addresses.add(address)));
        }
        return addresses;
    }

    /** Returns why the node would open the Service to every client. */
    static Optional<String> findSourceRangeProblem(Service service, Node node, String address) {
        List<String> ranges = IpAddresses.loadBalancerSourceRanges(service);
        if (ranges.isEmpty()) {
            return Optional.empty();
        }
        if (ranges.stream().noneMatch(range -> range.contains(":") == address.contains(":"))) {
            return Optional.of("no source range has the IP family of its address");
        }
        boolean builtIn = node.getMetadata().getAnnotations().containsKey(LocalVolumeProvisioner.DIRECTORY_ANNOTATION);
        return builtIn || !service.getSpec().getLoadBalancerSourceRanges().isEmpty()
                ? Optional.empty()
                : Optional.of("kube-proxy ignores source ranges in an annotation: use spec.loadBalancerSourceRanges");
    }

    private static void warn(Cluster cluster, Service service, String problem) {
        cluster.events()
                .from(COMPONENT_NAME)
                .warning(service, "SyncLoadBalancerFailed", "Error syncing load balancer: " + problem);
    }

    private static boolean tryReservePorts(Cluster cluster, Service service, Map<String, String> ownersByPort) {
        List<String> ports = service.getSpec().getPorts().stream()
                .map(port -> port.getPort() + "/" + port.getProtocol())
                .toList();
        for (String port : ports) {
            if (ownersByPort.containsKey(port)) {
                warn(cluster, service, "port %s of the nodes is used by %s".formatted(port, ownersByPort.get(port)));
                return false;
            }
        }
        ports.forEach(port -> ownersByPort.put(port, "Service " + Key.of(service)));
        return true;
    }

    private static void updateStatus(Cluster cluster, Service service, List<String> addresses) {
        if (!IpAddresses.loadBalancerIps(service).equals(Set.copyOf(addresses))) {
            ObjectNode patch = JsonNodeFactory.instance.objectNode();
            ArrayNode ingress =
                    patch.putObject("status").putObject("loadBalancer").putArray("ingress");
            addresses.forEach(address -> ingress.addObject().put("ip", address));
            String path = Kind.of(Service.class)
                    .path(
                            service.getMetadata().getNamespace(),
                            service.getMetadata().getName());
            cluster.api()
                    .send(
                            "PATCH",
                            path + "/status?fieldManager=" + COMPONENT_NAME,
                            "application/merge-patch+json",
                            patch);
        }
    }
}
