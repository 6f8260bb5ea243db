package org.example.etcd;

import static io.davit.operator.Resources.labels;

import io.davit.operator.BeforeDisruption;
import io.davit.operator.Desired;
import io.davit.operator.Disruption;
import io.davit.operator.Join;
import io.davit.operator.Observed;
import io.davit.operator.Operator;
import io.davit.operator.Ready;
import io.davit.operator.Ref;
import io.davit.operator.Related;
import io.davit.operator.RestartOnChange;
import io.davit.operator.Selection;
import io.davit.operator.Task;
import io.davit.operator.Waiting;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.util.List;
import java.util.Optional;

/** Runs an etcd cluster, and keeps its quorum through upgrades, scaling and the replacement of members. */
@Operator
class EtcdClusters {

    private final EtcdClients clients;

    EtcdClusters(EtcdClients clients) {
        this.clients = clients;
    }

    @Related
    Ref<Secret> tls(EtcdCluster cluster) {
        return Ref.to(cluster.getSpec().tlsSecret());
    }

    @Desired
    Service service(EtcdCluster cluster) {
        return Manifests.service(cluster);
    }

    @Desired
    PodDisruptionBudget budget(EtcdCluster cluster) {
        return Manifests.budget(cluster);
    }

    /** Only a member without data reads this, so a change restarts nothing. */
    @Desired
    ConfigMap peers(EtcdCluster cluster, Optional<Members> members, Optional<ConfigMap> peers) {
        if (members.isPresent() && members.get().hasQuorum()) {
            return Manifests.existingPeers(cluster, members.get());
        }
        if (peers.isPresent()) {
            // The members are unknown, so keep the list as it is.
            return peers.get();
        }
        return Manifests.initialPeers(cluster);
    }

    @Desired
    StatefulSet servers(EtcdCluster cluster, Service service, ConfigMap peers, @RestartOnChange Secret tls) {
        return Manifests.servers(cluster, service, peers, tls);
    }

    @Related
    Selection<Pod> pods(EtcdCluster cluster) {
        return Selection.labelled(labels(cluster));
    }

    @Observed(every = "10s")
    Members members(EtcdCluster cluster, List<Pod> pods, Secret tls) {
        return clients.of(cluster, tls).members(pods);
    }

    @BeforeDisruption("servers")
    void release(EtcdCluster cluster, Pod pod, Members members, Disruption disruption, Secret tls) {
        if (!members.isDown(pod) && !members.othersHealthy(pod)) {
            throw new Waiting("Degraded", "another member is down");
        }
        if (members.isLeader(pod) && disruption.othersEligible()) {
            throw new Waiting("LeaderLast", "followers go first");
        }
        var etcd = clients.of(cluster, tls);
        if (members.isLeader(pod)) {
            etcd.moveLeader(members, pod);
        }
        if (disruption.isRemoval() && members.find(pod).isPresent()) {
            etcd.remove(members, pod);
        }
    }

    @Join("servers")
    void join(EtcdCluster cluster, Pod pod, Members members, Secret tls) {
        var etcd = clients.of(cluster, tls);
        var member = members.find(pod).orElseGet(() -> etcd.addLearner(members, pod));
        if (member.learner()) {
            etcd.promote(members, member);
        }
    }

    @Ready
    boolean formed(EtcdCluster cluster, Members members) {
        return members.healthy().size() == cluster.getSpec().replicas();
    }

    @Task(on = "etcd.example.com/defragment")
    void defragment(EtcdCluster cluster, @Ready List<Pod> pods, Secret tls) {
        pods.forEach(clients.of(cluster, tls)::defragment);
    }
}
