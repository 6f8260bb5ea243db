package io.davit.builtin.workloads;

import io.davit.kinds.table.Cells;
import io.davit.kinds.table.Selectors;
import io.davit.kinds.table.TablePrinter;
import io.davit.kinds.table.TablePrinterBuilder;

/** Table columns for Deployments, ReplicaSets, StatefulSets, DaemonSets and ReplicationControllers. */
final class WorkloadColumns {

    private WorkloadColumns() {}

    static TablePrinter forDeployments() {
        return addContainerColumns(TablePrinterBuilder.withNameColumn()
                        .textColumn(
                                "Ready",
                                "The number of ready and of desired replicas.",
                                d -> Cells.longAt(d, "status", "readyReplicas")
                                        + "/"
                                        + Cells.longAt(d, "spec", "replicas"))
                        .numberColumn(
                                "Up-to-date",
                                "The number of replicas with the current template.",
                                d -> Cells.longAt(d, "status", "updatedReplicas"))
                        .numberColumn(
                                "Available",
                                "The number of replicas that have been ready for minReadySeconds.",
                                d -> Cells.longAt(d, "status", "availableReplicas"))
                        .ageColumn())
                .textColumn(
                        "Selector",
                        "The label selector for the pods.",
                        d -> Selectors.formatOrEmpty(Cells.nodeAt(d, "spec", "selector")))
                .build();
    }

    static TablePrinter forReplicaSets() {
        return addContainerColumns(replicaColumns())
                .textColumn(
                        "Selector",
                        "The label selector for the pods.",
                        r -> Selectors.formatOrNone(Cells.nodeAt(r, "spec", "selector")))
                .build();
    }

    static TablePrinter forReplicationControllers() {
        return addContainerColumns(replicaColumns())
                .textColumn(
                        "Selector",
                        "The label selector for the pods.",
                        r -> Cells.formatLabels(Cells.nodeAt(r, "spec", "selector")))
                .build();
    }

    private static TablePrinterBuilder replicaColumns() {
        return TablePrinterBuilder.withNameColumn()
                .integerColumn("Desired", "The desired number of replicas.", r -> Cells.longAt(r, "spec", "replicas"))
                .integerColumn("Current", "The current number of replicas.", r -> Cells.longAt(r, "status", "replicas"))
                .integerColumn(
                        "Ready", "The number of ready replicas.", r -> Cells.longAt(r, "status", "readyReplicas"))
                .ageColumn();
    }

    static TablePrinter forStatefulSets() {
        return addContainerColumns(TablePrinterBuilder.withNameColumn()
                        .textColumn(
                                "Ready",
                                "The number of ready and of desired replicas.",
                                s -> Cells.longAt(s, "status", "readyReplicas")
                                        + "/"
                                        + Cells.longAt(s, "spec", "replicas"))
                        .ageColumn())
                .build();
    }

    static TablePrinter forDaemonSets() {
        return addContainerColumns(TablePrinterBuilder.withNameColumn()
                        .integerColumn(
                                "Desired",
                                "The number of nodes that should run the pod.",
                                d -> Cells.longAt(d, "status", "desiredNumberScheduled"))
                        .integerColumn(
                                "Current",
                                "The number of nodes that should run the pod and do.",
                                d -> Cells.longAt(d, "status", "currentNumberScheduled"))
                        .integerColumn(
                                "Ready",
                                "The number of nodes on which the pod is ready.",
                                d -> Cells.longAt(d, "status", "numberReady"))
                        .integerColumn(
                                "Up-to-date",
                                "The number of nodes that run the current template.",
                                d -> Cells.longAt(d, "status", "updatedNumberScheduled"))
                        .integerColumn(
                                "Available",
                                "The number of nodes on which the pod is available.",
                                d -> Cells.longAt(d, "status", "numberAvailable"))
                        .textColumn(
                                "Node Selector",
                                "The node selector of the pod template.",
                                d -> Cells.formatLabels(Cells.nodeAt(d, "spec", "template", "spec", "nodeSelector")))
                        .ageColumn())
                .textColumn(
                        "Selector",
                        "The label selector for the pods.",
                        d -> Selectors.formatOrNone(Cells.nodeAt(d, "spec", "selector")))
                .build();
    }

    private static TablePrinterBuilder addContainerColumns(TablePrinterBuilder builder) {
        return builder.beginWideColumns()
                .textColumn(
                        "Containers",
                        "The names of the containers in the template.",
                        o -> Cells.join(Cells.nodeAt(o, "spec", "template", "spec", "containers"), "name"))
                .textColumn(
                        "Images",
                        "The images of the containers in the template.",
                        o -> Cells.join(Cells.nodeAt(o, "spec", "template", "spec", "containers"), "image"));
    }
}
