package io.davit.controllers.nodes;

import io.davit.controllers.workloads.ControllerClient;
import io.davit.controllers.workloads.PodStates;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.davit.scheduler.predicates.Taints;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceRequestAllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceTaint;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceSlice;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Evicts the pods that use a device with a {@code NoExecute} taint that their ResourceClaim does not tolerate, or no longer.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/scheduling-eviction/dynamic-resource-allocation/#device-taints-and-tolerations">Device
 *     taints and tolerations</a>
 */
public final class DeviceTaintEvictionController implements Controller {

    private static final String NAME = "device-taint-eviction-controller";
    private static final String POOL_INDEX = "driver and pool";
    private static final PodDisruptor.DisruptionCause DISRUPTION_CAUSE = new PodDisruptor.DisruptionCause(
            "DeletionByDeviceTaintManager", "Device Taint manager: deleting due to NoExecute taint");

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Reconciler start(Cluster cluster) {
        Cache<ResourceClaim> claims = cluster.indexed(
                ResourceClaim.class,
                POOL_INDEX,
                claim -> allocatedDevices(claim)
                        .map(DeviceTaintEvictionController::poolKey)
                        .distinct()
                        .toList());
        Cache<ResourceSlice> slices =
                cluster.indexed(ResourceSlice.class, POOL_INDEX, slice -> List.of(poolKey(slice)));
        cluster.watch(ResourceClaim.class);
        cluster.watchAll(
                ResourceSlice.class,
                slice -> claims.find(POOL_INDEX, poolKey(slice)).stream()
                        .map(Key::of)
                        .toList());
        // The scheduler reserves a claim before it binds the pod.
        Cache<Pod> pods = cluster.watchAll(
                Pod.class,
                pod -> pod.getSpec().getResourceClaims().isEmpty()
                        ? List.of()
                        : claimNames(pod)
                                .map(name -> new Key(pod.getMetadata().getNamespace(), name))
                                .toList());
        PodDisruptor podDisruptor = new PodDisruptor(cluster);
        return ControllerClient.requeueOnConflict(key -> {
            Optional<ResourceClaim> claim = claims.get(key);
            Optional<Duration> left = claim.stream()
                    .flatMap(DeviceTaintEvictionController::allocatedDevices)
                    .flatMap(device -> noExecuteTaints(device, slices)
                            .flatMap(taint -> remainingToleration(taint, device, cluster.now()).stream()))
                    .min(Comparator.naturalOrder());
            if (left.isEmpty() || left.get().isPositive()) {
                return new Result(left);
            }
            for (Pod pod : consumerPods(claim.orElseThrow(), pods)) {
                cluster.events().from(NAME).normal(pod, "DeviceTaintManagerEviction", "Marking for deletion");
                podDisruptor.evict(pod, DISRUPTION_CAUSE);
            }
            return Result.done();
        });
    }

    /** Returns empty if the taint is tolerated without a time limit. */
    private static Optional<Duration> remainingToleration(
            DeviceTaint taint, DeviceRequestAllocationResult device, Instant now) {
        List<Toleration> tolerations = device.getTolerations().stream()
                .map(each -> new Toleration(
                        each.getEffect(),
                        each.getKey(),
                        each.getOperator(),
                        each.getTolerationSeconds(),
                        each.getValue()))
                .toList();
        Duration elapsed = taint.getTimeAdded() == null
                ? Duration.ZERO
                : Duration.between(Instant.parse(taint.getTimeAdded()), now);
        return TaintEvictionController.tolerationTime(
                        List.of(new Taint(taint.getEffect(), taint.getKey(), null, taint.getValue())), tolerations)
                .map(tolerated -> tolerated.minus(elapsed));
    }

    /** Returns the device's {@code NoExecute} taints in the latest generation of its pool. */
    private static Stream<DeviceTaint> noExecuteTaints(
            DeviceRequestAllocationResult device, Cache<ResourceSlice> slices) {
        List<ResourceSlice> pool = slices.find(POOL_INDEX, poolKey(device));
        long latest = pool.stream()
                .mapToLong(DeviceTaintEvictionController::poolGeneration)
                .max()
                .orElse(0);
        return pool.stream()
                .filter(slice -> poolGeneration(slice) == latest)
                .flatMap(slice -> slice.getSpec().getDevices().stream())
                .filter(each -> each.getName().equals(device.getDevice()))
                .flatMap(each -> each.getTaints().stream())
                .filter(taint -> Taints.NO_EXECUTE.equals(taint.getEffect()));
    }

    private static List<Pod> consumerPods(ResourceClaim claim, Cache<Pod> pods) {
        return claim.getStatus().getReservedFor().stream()
                .flatMap(consumer -> pods
                        .get(new Key(claim.getMetadata().getNamespace(), consumer.getName()))
                        .filter(pod -> pod.getMetadata().getUid().equals(consumer.getUid()))
                        .stream())
                .filter(pod -> !PodReadinessMarker.boundNodeNames(pod).isEmpty()
                        && !pod.isMarkedForDeletion()
                        && !PodStates.isTerminal(pod))
                .toList();
    }

    private static Stream<String> claimNames(Pod pod) {
        return Stream.concat(
                pod.getSpec().getResourceClaims().stream()
                        .flatMap(each -> Stream.ofNullable(each.getResourceClaimName())),
                Stream.ofNullable(pod.getStatus())
                        .flatMap(status -> status.getResourceClaimStatuses().stream())
                        .flatMap(each -> Stream.ofNullable(each.getResourceClaimName())));
    }

    private static Stream<DeviceRequestAllocationResult> allocatedDevices(ResourceClaim claim) {
        return Optional.ofNullable(claim.getStatus())
                .map(status -> status.getAllocation())
                .map(allocation -> allocation.getDevices())
                .stream()
                .flatMap(devices -> devices.getResults().stream());
    }

    private static long poolGeneration(ResourceSlice slice) {
        return slice.getSpec().getPool().getGeneration();
    }

    private static String poolKey(ResourceSlice slice) {
        return slice.getSpec().getDriver() + "/" + slice.getSpec().getPool().getName();
    }

    private static String poolKey(DeviceRequestAllocationResult device) {
        return device.getDriver() + "/" + device.getPool();
    }
}
