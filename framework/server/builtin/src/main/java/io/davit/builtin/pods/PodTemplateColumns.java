package io.davit.builtin.pods;

import io.davit.kinds.table.Columns;
import io.davit.kinds.table.Read;
import io.davit.kinds.table.TablePrinter;

/** Table columns for PodTemplates. */
final class PodTemplateColumns {

    private PodTemplateColumns() {}

    static TablePrinter podTemplates() {
        return Columns.named()
                .text(
                        "Containers",
                        "The names of the containers.",
                        t -> Read.joined(Read.at(t, "template", "spec", "containers"), "name"))
                .text(
                        "Images",
                        "The images of the containers.",
                        t -> Read.joined(Read.at(t, "template", "spec", "containers"), "image"))
                .text(
                        "Pod Labels",
                        "The labels of pods that are created from the template.",
                        t -> Read.labels(Read.at(t, "template", "metadata", "labels")))
                .build();
    }
}
