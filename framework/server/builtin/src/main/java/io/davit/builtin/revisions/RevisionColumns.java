package io.davit.builtin.revisions;

import io.davit.kinds.table.Columns;
import io.davit.kinds.table.Read;
import io.davit.kinds.table.TablePrinter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Table columns for ControllerRevisions. */
final class RevisionColumns {

    private RevisionColumns() {}

    static TablePrinter controllerRevisions() {
        return Columns.named()
                .text("Controller", "The controller that owns the revision.", RevisionColumns::controller)
                .number("Revision", "The revision number.", r -> Read.integer(r, "revision"))
                .age()
                .build();
    }

    /** Returns the kind, group and name of the object's controller owner. */
    private static String controller(ObjectNode object) {
        List<String> found = new ArrayList<>();
        for (JsonNode owner : Read.at(object, "metadata", "ownerReferences")) {
            if (Read.flag(owner, "controller")) {
                String version = Read.text(owner, "apiVersion");
                String kind = Read.text(owner, "kind");
                String group = version.contains("/") ? "." + version.substring(0, version.indexOf('/')) : "";
                found.add((kind + group).toLowerCase(Locale.ROOT) + "/" + Read.text(owner, "name"));
            }
        }
        return found.isEmpty() ? Read.NONE : found.getFirst();
    }
}
