package io.davit.controllers.servicecidrs;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.controllers.workloads.ControllerClient;
import io.davit.model.name.Cidr;
import io.davit.model.name.Ip;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.fabric8.kubernetes.api.model.networking.v1.IPAddress;
import io.fabric8.kubernetes.api.model.networking.v1.ServiceCIDR;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Marks ServiceCIDRs as ready, and keeps a deleted one until no Service depends on it for its cluster IP.
 *
 * @see <a href="https://kubernetes.io/docs/tasks/network/extend-service-ip-ranges/">Extend Service IP Ranges</a>
 */
public final class ServiceCidrController implements Controller {

    private static final String NAME = "service-cidr-controller";
    private static final String FINALIZER = "networking.k8s.io/service-cidr-finalizer";
    private static final String MANAGED_BY_LABEL = "ipaddress.kubernetes.io/managed-by";
    private static final String IP_ALLOCATOR_NAME = "ipallocator.k8s.io";

    /** The time that API servers get to stop allocating from a deleted range. */
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(10);

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Reconciler start(Cluster cluster) {
        Cache<ServiceCIDR> ranges = cluster.watch(ServiceCIDR.class);
        cluster.watchAll(ServiceCIDR.class, any -> terminatingKeys(ranges));
        Cache<IPAddress> addresses = cluster.watchAll(IPAddress.class, any -> terminatingKeys(ranges));
        return ControllerClient.requeueOnConflict(key -> ranges.get(key)
                .map(range -> reconcile(cluster, range, ranges, addresses))
                .orElse(Result.done()));
    }

    private static List<Key> terminatingKeys(Cache<ServiceCIDR> ranges) {
        return ranges.all().stream()
                .filter(ServiceCIDR::isMarkedForDeletion)
                .map(Key::of)
                .toList();
    }

    private static Result reconcile(
            Cluster cluster, ServiceCIDR range, Cache<ServiceCIDR> ranges, Cache<IPAddress> addresses) {
        if (!range.isMarkedForDeletion()) {
            setFinalizer(cluster, range, true);
            setReadyCondition(cluster, range, "True", "", "Kubernetes Service CIDR is ready");
            return Result.done();
        }
        if (isInUse(range, ranges.all(), addresses.all())) {
            setReadyCondition(
                    cluster,
                    range,
                    "False",
                    "Terminating",
                    "There are still IPAddresses referencing the ServiceCIDR, please remove them or create a new ServiceCIDR");
            return Result.done();
        }
        Instant deleted = Instant.parse(range.getMetadata().getDeletionTimestamp());
        Duration left = Duration.between(cluster.now(), deleted.plus(GRACE_PERIOD));
        if (left.isPositive()) {
            return Result.requeueAfter(left);
        }
        setFinalizer(cluster, range, false);
        return Result.done();
    }

    /** Returns whether the range contains an allocated address that no remaining range contains. */
    private static boolean isInUse(ServiceCIDR range, List<ServiceCIDR> all, List<IPAddress> addresses) {
        List<Cidr> ownCidrs = cidrs(range).toList();
        List<Cidr> remaining = all.stream()
                .filter(other -> !other.isMarkedForDeletion())
                .flatMap(ServiceCidrController::cidrs)
                .toList();
        return addresses.stream()
                .filter(address -> address.getMetadata().getLabels() != null
                        && IP_ALLOCATOR_NAME.equals(
                                address.getMetadata().getLabels().get(MANAGED_BY_LABEL)))
                .flatMap(address ->
                        Stream.ofNullable(Ip.lenient(address.getMetadata().getName())))
                .anyMatch(ip -> ownCidrs.stream().anyMatch(cidr -> cidr.contains(ip))
                        && remaining.stream().noneMatch(cidr -> cidr.contains(ip)));
    }

    private static Stream<Cidr> cidrs(ServiceCIDR range) {
        return Stream.ofNullable(range.getSpec())
                .flatMap(spec -> spec.getCidrs().stream())
                .flatMap(cidr -> Stream.ofNullable(Cidr.lenient(cidr)));
    }

    private static void setFinalizer(Cluster cluster, ServiceCIDR range, boolean present) {
        if (range.hasFinalizer(FINALIZER) == present) {
            return;
        }
        List<String> finalizers = new ArrayList<>(range.getFinalizers());
        if (!finalizers.remove(FINALIZER)) {
            finalizers.add(FINALIZER);
        }
        ObjectNode metadata = JsonNodeFactory.instance
                .objectNode()
                .put("resourceVersion", range.getMetadata().getResourceVersion());
        metadata.set("finalizers", cluster.api().toTree(finalizers));
        new ControllerClient(cluster.api()).patchMetadata(range, metadata);
    }

    private static void setReadyCondition(
            Cluster cluster, ServiceCIDR range, String status, String reason, String message) {
        if (range.getStatus() != null
                && range.getStatus().getConditions().stream()
                        .anyMatch(each -> each.getType().equals("Ready")
                                && each.getStatus().equals(status))) {
            return;
        }
        ObjectNode applied = JsonNodeFactory.instance
                .objectNode()
                .put("apiVersion", range.getApiVersion())
                .put("kind", range.getKind());
        applied.putObject("metadata").put("name", range.getMetadata().getName());
        applied.putObject("status")
                .putArray("conditions")
                .addObject()
                .put("type", "Ready")
                .put("status", status)
                .put("reason", reason)
                .put("message", message)
                .put(
                        "lastTransitionTime",
                        cluster.now().truncatedTo(ChronoUnit.SECONDS).toString());
        cluster.api().applyStatus(ServiceCIDR.class, applied, NAME);
    }
}
