package io.davit.builtin.revisions;

import io.davit.kinds.table.Cells;
import io.davit.kinds.table.TablePrinter;
import io.davit.kinds.table.TablePrinterBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Table columns for ControllerRevisions. */
final class RevisionColumns {

    private RevisionColumns() {}

    static TablePrinter forControllerRevisions() {
        return TablePrinterBuilder.withNameColumn()
                .textColumn("Controller", "The controller that owns the revision.", RevisionColumns::formatController)
                .numberColumn("Revision", "The revision number.", r -> Cells.integer(r, "revision"))
                .ageColumn()
                .build();
    }

    /** Returns the kind, group and name of the object's controller owner. */
    private static String formatController(ObjectNode object) {
        List<String> found = new ArrayList<>();
        for (JsonNode owner : Cells.at(object, "metadata", "ownerReferences")) {
            if (Cells.flag(owner, "controller")) {
                String version = Cells.text(owner, "apiVersion");
                String kind = Cells.text(owner, "kind");
                String group = version.contains("/") ? "." + version.substring(0, version.indexOf('/')) : "";
                found.add((kind + group).toLowerCase(Locale.ROOT) + "/" + Cells.text(owner, "name"));
            }
        }
        return found.isEmpty() ? Cells.NONE : found.getFirst();
    }
}
