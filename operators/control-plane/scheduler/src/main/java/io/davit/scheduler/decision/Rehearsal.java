package io.davit.scheduler.decision;

import io.davit.scheduler.cluster.Board;
import io.davit.scheduler.cluster.KnownObjects;
import io.davit.scheduler.cluster.Lookup;
import io.davit.scheduler.cluster.PodDemand;
import io.davit.scheduler.configuration.SchedulerConfiguration;
import io.davit.scheduler.profile.Profile;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Collection;
import java.util.Optional;

/** Schedules pods on in-memory nodes, as a dry run. The result is deterministic for given pods, nodes and seed. */
public final class Rehearsal {

    private final Profile profile;
    private final KnownObjects known;
    private final Variation variation;
    private final Board board = new Board();

    /**
     * @param objects the other objects that scheduling depends on, such as namespaces, PVCs and PodDisruptionBudgets
     * @param seed breaks ties between nodes
     */
    public Rehearsal(
            SchedulerConfiguration configuration,
            Collection<Node> nodes,
            Collection<? extends HasMetadata> objects,
            long seed) {
        this.profile = Profile.of(configuration).getFirst();
        this.known = KnownObjects.from(new KnownObjects.Source() {
            @Override
            public <T extends HasMetadata> Lookup<T> objects(Class<T> kind) {
                return Lookup.of(objects.stream()
                        .filter(kind::isInstance)
                        .map(kind::cast)
                        .toList());
            }
        });
        this.variation = new Variation(seed);
        nodes.forEach(board::put);
    }

    /** Schedules the pod and returns its node, or empty if it is unschedulable. Preempted pods are removed. */
    public Optional<String> place(Pod pod) {
        PodDemand demand = PodDemand.of(pod);
        return switch (Decision.of(demand, board.state(known), profile, variation)) {
            case Decision.Chosen(String node) -> {
                board.place(demand, node);
                yield Optional.of(node);
            }
            case Decision.Preempting preempting -> {
                preempting.victims().forEach(victim -> board.remove(victim.uid()));
                board.place(demand, preempting.node());
                yield Optional.of(preempting.node());
            }
            case Decision.Nowhere _, Decision.Waiting _, Decision.Failed _ -> Optional.empty();
        };
    }

    /** Adds a pod that is already bound. */
    public void put(Pod pod) {
        board.put(pod);
    }

    /** Removes a pod from its node. */
    public void remove(Pod pod) {
        board.remove(pod.getMetadata().getUid());
    }
}
