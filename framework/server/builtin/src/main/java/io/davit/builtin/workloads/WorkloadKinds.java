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
                        .subresource("status")
                        .selectableFields("status.replicas=0")
                        .columns(WorkloadColumns::forReplicationControllers)
                        .withStrategy(new ReplicationControllerStrategy()),
                BuiltInKind.of("apps/v1", "DaemonSet", "daemonsets")
                        .namespaced()
                        .shortNames("ds")
                        .categories("all")
                        .subresource("status")
                        .columns(WorkloadColumns::forDaemonSets)
                        .withStrategy(new DaemonSetStrategy()),
                BuiltInKind.of("apps/v1", "Deployment", "deployments")
                        .namespaced()
                        .shortNames("deploy")
                        .categories("all")
                        .scale()
                        .subresource("status")
                        .columns(WorkloadColumns::forDeployments)
                        .withStrategy(new DeploymentStrategy()),
                BuiltInKind.of("apps/v1", "ReplicaSet", "replicasets")
                        .namespaced()
                        .shortNames("rs")
                        .categories("all")
                        .scale()
                        .subresource("status")
                        .columns(WorkloadColumns::forReplicaSets)
                        .withStrategy(new ReplicaSetStrategy()),
                BuiltInKind.of("apps/v1", "StatefulSet", "statefulsets")
                        .namespaced()
                        .shortNames("sts")
                        .categories("all")
                        .scale()
                        .subresource("status")
                        .columns(WorkloadColumns::forStatefulSets)
                        .withStrategy(new StatefulSetStrategy()));
    }
}
