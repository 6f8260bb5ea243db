package org.example.etcd;

import static io.davit.operator.Resources.name;

import io.davit.operator.Waiting;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.example.etcd.Members.Endpoint;
import org.example.etcd.Members.Member;

/** The membership of one etcd cluster. A member runs while its pod is ready, and it serves while most voters run. */
class FakeEtcd extends EtcdClients {

    private final SortedMap<String, Member> members = new TreeMap<>();
    private final Supplier<String> initialCluster;
    private List<String> running = List.of();
    private String leader = "";
    private String frozen = "";

    /** @param initialCluster returns the value of {@code ETCD_INITIAL_CLUSTER} */
    FakeEtcd(Supplier<String> initialCluster) {
        this.initialCluster = initialCluster;
    }

    synchronized void freezeLeader() {
        frozen = leader;
    }

    synchronized void thaw() {
        frozen = "";
    }

    private synchronized Members observe(List<Pod> pods) {
        running = pods.stream()
                .filter(pod -> Readiness.isPodReady(pod) && !pod.isMarkedForDeletion() && !name(pod).equals(frozen))
                .map(pod -> name(pod)).toList();
        if (members.isEmpty() && !running.isEmpty()) {
            Stream.of(initialCluster.get().split(",")).forEach(peer -> put(peer.split("=")[0], false));
        }
        List<Member> voters = members.values().stream().filter(it -> !it.learner()).toList();
        List<Member> healthy = voters.stream().filter(it -> running.contains(it.name())).toList();
        if (healthy.size() * 2 <= voters.size()) return new Members(List.of(), List.of());
        if (healthy.stream().noneMatch(it -> it.name().equals(leader))) leader = healthy.getLast().name();
        return new Members(List.copyOf(members.values()),
                healthy.stream().map(it -> new Endpoint(it, it.name(), it.name().equals(leader))).toList());
    }

    private synchronized Member put(String name, boolean learner) {
        var member = new Member(name, name, learner);
        members.put(name, member);
        return member;
    }

    private synchronized void promoteIfRunning(Member learner) {
        if (!running.contains(learner.name())) {
            throw new Waiting("Progressing", "the learner is not in sync with the leader");
        }
        put(learner.name(), false);
    }

    private synchronized void delete(String name) {
        members.remove(name);
    }

    private synchronized void elect(String name) {
        leader = name;
    }

    @Override
    EtcdClient of(EtcdCluster cluster, Secret tls) {
        return new EtcdClient(cluster, tls) {
            @Override Members members(List<Pod> pods) {
                return observe(pods);
            }

            @Override Member addLearner(Members observed, Pod pod) {
                return put(name(pod), true);
            }

            @Override void promote(Members observed, Member learner) {
                promoteIfRunning(learner);
            }

            @Override void moveLeader(Members observed, Pod from) {
                elect(observed.healthyOtherThan(name(from)).member().name());
            }

            @Override void remove(Members observed, Pod pod) {
                delete(name(pod));
            }

            @Override void defragment(Pod pod) {}
        };
    }
}
