package io.davit.scheduler;

import static java.util.stream.Collectors.toMap;

import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.davit.operator.runtime.controller.ControlPlaneCluster;
import io.davit.scheduler.binding.Binder;
import io.davit.scheduler.binding.PodStatusPatcher;
import io.davit.scheduler.binding.VictimEvictor;
import io.davit.scheduler.configuration.SchedulerConfiguration;
import io.davit.scheduler.decision.SchedulerRandom;
import io.davit.scheduler.plugin.devices.DeviceBinder;
import io.davit.scheduler.plugin.volumes.VolumeBinder;
import io.davit.scheduler.profile.Profile;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import java.util.Map;
import java.util.function.Function;

/**
 * Binds each unscheduled pod to the node that fits it best, like kube-scheduler.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/scheduling-eviction/kube-scheduler/">Kubernetes scheduler</a>
 */
public final class Scheduler implements Controller {

    public static final String DEFAULT_SCHEDULER_NAME = "default-scheduler";

    private final SchedulerConfiguration configuration;
    private final Map<String, Profile> profilesBySchedulerName;

    /**
     * @param schedulerName the {@code schedulerName} of the pods to schedule
     */
    public Scheduler(String schedulerName) {
        this(SchedulerConfiguration.defaults(schedulerName));
    }

    /**
     * Creates a scheduler for all profiles of the configuration. They share one cache, so they never overcommit a node.
     */
    public Scheduler(SchedulerConfiguration configuration) {
        this.configuration = configuration;
        this.profilesBySchedulerName = Profile.fromConfiguration(configuration).stream()
                .collect(toMap(Profile::schedulerName, Function.identity()));
    }

    @Override
    public String name() {
        return "scheduler";
    }

    @Override
    public Reconciler start(Cluster cluster) {
        Cache<Pod> pods = cluster.watch(Pod.class, pod -> needsScheduling(pod) ? Key.of(pod) : null);
        SchedulingQueue queue =
                new SchedulingQueue(cluster, configuration.initialBackoff(), configuration.maxBackoff());
        Cache<ResourceClaim> claims = cluster.cache(ResourceClaim.class);
        SchedulingLoop schedulingLoop = new SchedulingLoop(
                cluster,
                pods,
                claims,
                queue,
                new SchedulerRandom(
                        ControlPlaneCluster.of(cluster).platform().random().nextLong()));
        PodStatusPatcher status = new PodStatusPatcher(cluster);
        DecisionExecutor decisionExecutor = new DecisionExecutor(
                schedulingLoop,
                queue,
                new Binder(cluster, status),
                new VolumeBinder(cluster),
                new DeviceBinder(cluster, claims),
                new VictimEvictor(cluster, status),
                status);
        return key -> {
            Pod pod = pods.get(key).filter(this::needsScheduling).orElse(null);
            if (pod == null) {
                queue.forget(key);
                return Result.done();
            }
            if (!queue.isReadyForAttempt(pod)) {
                return Result.requeueAfter(queue.remainingBackoff(pod));
            }
            queue.markInFlight(pod);
            try {
                if (!schedulingLoop.pendingClaimsReason(pod).isEmpty()) {
                    queue.markWaitingForClaims(pod);
                    return Result.done();
                }
                Profile profile = profilesBySchedulerName.get(pod.getSpec().getSchedulerName());
                return profile == null
                        ? Result.done()
                        : decisionExecutor.execute(pod, profile, schedulingLoop.schedulePod(pod, profile));
            } finally {
                queue.markDone(pod);
            }
        };
    }

    private boolean needsScheduling(Pod pod) {
        String node = pod.getSpec().getNodeName();
        return (node == null || node.isEmpty())
                && profilesBySchedulerName.containsKey(pod.getSpec().getSchedulerName())
                && pod.getMetadata().getDeletionTimestamp() == null
                && pod.getSpec().getSchedulingGates().isEmpty();
    }
}
