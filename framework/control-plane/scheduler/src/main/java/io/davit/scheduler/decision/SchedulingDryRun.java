package io.davit.scheduler.decision;

import io.davit.scheduler.cluster.Listers;
import io.davit.scheduler.cluster.ObjectLister;
import io.davit.scheduler.cluster.PodInfo;
import io.davit.scheduler.cluster.SchedulerCache;
import io.davit.scheduler.configuration.SchedulerConfiguration;
import io.davit.scheduler.profile.Profile;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Collection;
import java.util.Optional;

/** Schedules pods on in-memory nodes, as a dry run. The result is deterministic for given pods, nodes and seed. */
public final class SchedulingDryRun {

    private final Profile profile;
    private final Listers listers;
    private final SchedulerRandom schedulerRandom;
    private final SchedulerCache schedulerCache = new SchedulerCache();

    /**
     * @param objects the other objects that scheduling depends on, such as namespaces, PVCs and PodDisruptionBudgets
     * @param seed breaks ties between nodes
     */
    public SchedulingDryRun(
            SchedulerConfiguration configuration,
            Collection<Node> nodes,
            Collection<? extends HasMetadata> objects,
            long seed) {
        this.profile = Profile.fromConfiguration(configuration).getFirst();
        this.listers = Listers.from(new Listers.ListerFactory() {
            @Override
            public <T extends HasMetadata> ObjectLister<T> lister(Class<T> kind) {
                return ObjectLister.of(objects.stream()
                        .filter(kind::isInstance)
                        .map(kind::cast)
                        .toList());
            }
        });
        this.schedulerRandom = new SchedulerRandom(seed);
        nodes.forEach(schedulerCache::put);
    }

    /** Schedules the pod and returns its node, or empty if it is unschedulable. Preempted pods are removed. */
    public Optional<String> schedule(Pod pod) {
        PodInfo podInfo = PodInfo.of(pod);
        return switch (Decision.schedule(podInfo, schedulerCache.snapshot(listers), profile, schedulerRandom)) {
            case Decision.NodeSelected(String node) -> {
                schedulerCache.assign(podInfo, node);
                yield Optional.of(node);
            }
            case Decision.Preempting preempting -> {
                preempting.victims().forEach(victim -> schedulerCache.removePod(victim.uid()));
                schedulerCache.assign(podInfo, preempting.node());
                yield Optional.of(preempting.node());
            }
            case Decision.Unschedulable ignored -> Optional.empty();
            case Decision.AwaitingVictims ignored -> Optional.empty();
            case Decision.Failed ignored -> Optional.empty();
        };
    }

    /** Adds a pod that is already bound. */
    public void addBoundPod(Pod pod) {
        schedulerCache.put(pod);
    }

    /** Removes a pod from its node. */
    public void removePod(Pod pod) {
        schedulerCache.removePod(pod.getMetadata().getUid());
    }
}
