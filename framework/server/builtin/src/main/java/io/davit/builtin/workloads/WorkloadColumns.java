package io.davit.builtin.workloads;

import io.davit.kinds.table.Columns;
import io.davit.kinds.table.Read;
import io.davit.kinds.table.Selectors;
import io.davit.kinds.table.TablePrinter;

/** Table columns for Deployments, ReplicaSets, StatefulSets, DaemonSets and ReplicationControllers. */
final class WorkloadColumns {

    private WorkloadColumns() {}

    static TablePrinter deployments() {
        return containers(Columns.named()
                        .text(
                                "Ready",
                                "The number of ready and of desired replicas.",
                                d -> Read.integer(d, "status", "readyReplicas")
                                        + "/"
                                        + Read.integer(d, "spec", "replicas"))
                        .number(
                                "Up-to-date",
                                "The number of replicas with the current template.",
                                d -> Read.integer(d, "status", "updatedReplicas"))
                        .number(
                                "Available",
                                "The number of replicas that have been ready for minReadySeconds.",
                                d -> Read.integer(d, "status", "availableReplicas"))
                        .age())
                .text("Selector", "The label selector for the pods.", d -> Selectors.orEmpty(Read.at(d, "spec", "selector")))
                .build();
    }

    static TablePrinter replicaSets() {
        return containers(replicas())
                .text("Selector", "The label selector for the pods.", r -> Selectors.orNone(Read.at(r, "spec", "selector")))
                .build();
    }

    static TablePrinter replicationControllers() {
        return containers(replicas())
                .text("Selector", "The label selector for the pods.", r -> Read.labels(Read.at(r, "spec", "selector")))
                .build();
    }

    private static Columns replicas() {
        return Columns.named()
                .integer("Desired", "The desired number of replicas.", r -> Read.integer(r, "spec", "replicas"))
                .integer("Current", "The current number of replicas.", r -> Read.integer(r, "status", "replicas"))
                .integer("Ready", "The number of ready replicas.", r -> Read.integer(r, "status", "readyReplicas"))
                .age();
    }

    static TablePrinter statefulSets() {
        return containers(Columns.named()
                        .text(
                                "Ready",
                                "The number of ready and of desired replicas.",
                                s -> Read.integer(s, "status", "readyReplicas")
                                        + "/"
                                        + Read.integer(s, "spec", "replicas"))
                        .age())
                .build();
    }

    static TablePrinter daemonSets() {
        return containers(Columns.named()
                        .integer(
                                "Desired",
                                "The number of nodes that should run the pod.",
                                d -> Read.integer(d, "status", "desiredNumberScheduled"))
                        .integer(
                                "Current",
                                "The number of nodes that should run the pod and do.",
                                d -> Read.integer(d, "status", "currentNumberScheduled"))
                        .integer(
                                "Ready",
                                "The number of nodes on which the pod is ready.",
                                d -> Read.integer(d, "status", "numberReady"))
                        .integer(
                                "Up-to-date",
                                "The number of nodes that run the current template.",
                                d -> Read.integer(d, "status", "updatedNumberScheduled"))
                        .integer(
                                "Available",
                                "The number of nodes on which the pod is available.",
                                d -> Read.integer(d, "status", "numberAvailable"))
                        .text(
                                "Node Selector",
                                "The node selector of the pod template.",
                                d -> Read.labels(Read.at(d, "spec", "template", "spec", "nodeSelector")))
                        .age())
                .text("Selector", "The label selector for the pods.", d -> Selectors.orNone(Read.at(d, "spec", "selector")))
                .build();
    }

    private static Columns containers(Columns columns) {
        return columns.wide()
                .text(
                        "Containers",
                        "The names of the containers in the template.",
                        o -> Read.joined(Read.at(o, "spec", "template", "spec", "containers"), "name"))
                .text(
                        "Images",
                        "The images of the containers in the template.",
                        o -> Read.joined(Read.at(o, "spec", "template", "spec", "containers"), "image"));
    }
}
