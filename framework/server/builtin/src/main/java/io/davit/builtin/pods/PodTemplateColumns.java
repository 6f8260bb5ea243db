package io.davit.builtin.pods;

import io.davit.kinds.table.Cells;
import io.davit.kinds.table.TablePrinter;
import io.davit.kinds.table.TablePrinterBuilder;

/** Table columns for PodTemplates. */
final class PodTemplateColumns {

    private PodTemplateColumns() {}

    static TablePrinter forPodTemplates() {
        return TablePrinterBuilder.withNameColumn()
                .textColumn(
                        "Containers",
                        "The names of the containers.",
                        t -> Cells.join(Cells.nodeAt(t, "template", "spec", "containers"), "name"))
                .textColumn(
                        "Images",
                        "The images of the containers.",
                        t -> Cells.join(Cells.nodeAt(t, "template", "spec", "containers"), "image"))
                .textColumn(
                        "Pod Labels",
                        "The labels of pods that are created from the template.",
                        t -> Cells.formatLabels(Cells.nodeAt(t, "template", "metadata", "labels")))
                .build();
    }
}
