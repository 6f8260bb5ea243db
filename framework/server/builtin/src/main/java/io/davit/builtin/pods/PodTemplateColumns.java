package io.davit.builtin.pods;

import io.davit.kinds.table.Cells;
import io.davit.kinds.table.TablePrinter;
import io.davit.kinds.table.TablePrinterBuilder;

/** Table columns for PodTemplates. */
final class PodTemplateColumns {

    private PodTemplateColumns() {}

    static TablePrinter podTemplates() {
        return TablePrinterBuilder.withNameColumn()
                .text(
                        "Containers",
                        "The names of the containers.",
                        t -> Cells.join(Cells.at(t, "template", "spec", "containers"), "name"))
                .text(
                        "Images",
                        "The images of the containers.",
                        t -> Cells.join(Cells.at(t, "template", "spec", "containers"), "image"))
                .text(
                        "Pod Labels",
                        "The labels of pods that are created from the template.",
                        t -> Cells.labels(Cells.at(t, "template", "metadata", "labels")))
                .build();
    }
}
