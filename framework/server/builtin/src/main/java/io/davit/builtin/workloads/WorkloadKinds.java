package io.davit.builtin.workloads;

import io.davit.builtin.kind.BuiltInKind;
import java.util.List;

/** Declares Deployment, ReplicaSet, StatefulSet, DaemonSet and ReplicationController. */
public final class WorkloadKinds {

    private WorkloadKinds() {}

    public static List<BuiltInKind> all() {
        return List.of(
                BuiltInKind.of("v1", "ReplicationController", "replicationcontrollers")
                        .namespaced()
                        .shortNames("rc")
                        .categories("all")
                        .scale()
                        .part("status")
                        .selectable("status.replicas=0")
                        .columns(WorkloadColumns::replicationControllers)
                        .rules(new ReplicationControllerStrategy()),
                BuiltInKind.of("apps/v1", "DaemonSet", "daemonsets")
                        .namespaced()
                        .shortNames("ds")
                        .categories("all")
                        .part("status")
                        .columns(WorkloadColumns::daemonSets)
                        .rules(new DaemonSetStrategy()),
                BuiltInKind.of("apps/v1", "Deployment", "deployments")
                        .namespaced()
                        .shortNames("deploy")
                        .categories("all")
                        .scale()
                        .part("status")
                        .columns(WorkloadColumns::deployments)
                        .rules(new DeploymentStrategy()),
                BuiltInKind.of("apps/v1", "ReplicaSet", "replicasets")
                        .namespaced()
                        .shortNames("rs")
                        .categories("all")
                        .scale()
                        .part("status")
                        .columns(WorkloadColumns::replicaSets)
                        .rules(new ReplicaSetStrategy()),
                BuiltInKind.of("apps/v1", "StatefulSet", "statefulsets")
                        .namespaced()
                        .shortNames("sts")
                        .categories("all")
                        .scale()
                        .part("status")
                        .columns(WorkloadColumns::statefulSets)
                        .rules(new StatefulSetStrategy()));
    }
}
