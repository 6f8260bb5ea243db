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
                                "The replicas that are ready, of how many wanted.",
                                d -> Read.integer(d, "status", "readyReplicas")
                                        + "/"
                                        + Read.integer(d, "spec", "replicas"))
                        .number(
                                "Up-to-date",
                                "The replicas made from the present template.",
                                d -> Read.integer(d, "status", "updatedReplicas"))
                        .number(
                                "Available",
                                "The replicas that have been ready for long enough.",
                                d -> Read.integer(d, "status", "availableReplicas"))
                        .age())
                .text("Selector", "Which pods belong to it.", d -> Selectors.orEmpty(Read.at(d, "spec", "selector")))
                .build();
    }

    static TablePrinter replicaSets() {
        return containers(replicas())
                .text("Selector", "Which pods belong to it.", r -> Selectors.orNone(Read.at(r, "spec", "selector")))
                .build();
    }

    static TablePrinter replicationControllers() {
        return containers(replicas())
                .text("Selector", "Which pods belong to it.", r -> Read.labels(Read.at(r, "spec", "selector")))
                .build();
    }

    private static Columns replicas() {
        return Columns.named()
                .integer("Desired", "How many replicas are wanted.", r -> Read.integer(r, "spec", "replicas"))
                .integer("Current", "How many replicas there are.", r -> Read.integer(r, "status", "replicas"))
                .integer("Ready", "How many replicas are ready.", r -> Read.integer(r, "status", "readyReplicas"))
                .age();
    }

    static TablePrinter statefulSets() {
        return containers(Columns.named()
                        .text(
                                "Ready",
                                "The replicas that are ready, of how many wanted.",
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
                                "How many nodes should run the pod.",
                                d -> Read.integer(d, "status", "desiredNumberScheduled"))
                        .integer(
                                "Current",
                                "How many of them run it.",
                                d -> Read.integer(d, "status", "currentNumberScheduled"))
                        .integer(
                                "Ready",
                                "On how many nodes it is ready.",
                                d -> Read.integer(d, "status", "numberReady"))
                        .integer(
                                "Up-to-date",
                                "How many nodes run the present template.",
                                d -> Read.integer(d, "status", "updatedNumberScheduled"))
                        .integer(
                                "Available",
                                "On how many nodes it has been ready for long enough.",
                                d -> Read.integer(d, "status", "numberAvailable"))
                        .text(
                                "Node Selector",
                                "Which nodes run the pod.",
                                d -> Read.labels(Read.at(d, "spec", "template", "spec", "nodeSelector")))
                        .age())
                .text("Selector", "Which pods belong to it.", d -> Selectors.orNone(Read.at(d, "spec", "selector")))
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
