package org.example.etcd;

import static io.davit.operator.Resources.name;

import io.davit.operator.Waiting;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The state of an etcd cluster.
 *
 * @param all the voters and learners, which are known only while there is a quorum
 * @param healthy the voters that have served a linearizable read
 */
record Members(List<Member> all, List<Endpoint> healthy) {

    record Member(String name, String id, boolean learner) {}

    record Endpoint(Member member, String address, boolean leader) {}

    boolean hasQuorum() {
        return !healthy.isEmpty();
    }

    /** Is empty only if the pod is known not to be a member. */
    Optional<Member> find(Pod pod) {
        if (!hasQuorum()) throw new Waiting("NoQuorum", "no member serves reads");
        return all.stream().filter(member -> member.name().equals(name(pod))).findAny();
    }

    /** The kubelet must agree, because a member that the operator cannot reach may still serve. */
    boolean isDown(Pod pod) {
        return endpointOf(name(pod)).isEmpty() && !Readiness.isPodReady(pod);
    }

    boolean othersHealthy(Pod pod) {
        var otherVoters = all.stream().filter(it -> !it.learner() && !it.name().equals(name(pod)));
        return hasQuorum() && otherVoters.allMatch(it -> endpointOf(it.name()).isPresent());
    }

    boolean isLeader(Pod pod) {
        return endpointOf(name(pod)).filter(Endpoint::leader).isPresent();
    }

    /** Prefers the lowest ordinal, which a scale-down does not remove. */
    Endpoint healthyOtherThan(String name) {
        return healthy.stream()
                .filter(it -> !it.member().name().equals(name))
                .min(Comparator.comparing(it -> it.member().name()))
                .orElseThrow(() -> new Waiting("Degraded", "no other member is healthy"));
    }

    private Optional<Endpoint> endpointOf(String name) {
        return healthy.stream().filter(it -> it.member().name().equals(name)).findAny();
    }
}
