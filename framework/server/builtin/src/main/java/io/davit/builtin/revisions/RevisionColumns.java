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
                .numberColumn("Revision", "The revision number.", r -> Cells.longAt(r, "revision"))
                .ageColumn()
                .build();
    }

    /** Returns the kind, group and name of the object's controller owner. */
    private static String formatController(ObjectNode object) {
        List<String> found = new ArrayList<>();
        for (JsonNode owner : Cells.nodeAt(object, "metadata", "ownerReferences")) {
            if (Cells.booleanAt(owner, "controller")) {
                String version = Cells.stringAt(owner, "apiVersion");
                String kind = Cells.stringAt(owner, "kind");
                String group = version.contains("/") ? "." + version.substring(0, version.indexOf('/')) : "";
                found.add((kind + group).toLowerCase(Locale.ROOT) + "/" + Cells.stringAt(owner, "name"));
            }
        }
        return found.isEmpty() ? Cells.NONE : found.getFirst();
    }
}
