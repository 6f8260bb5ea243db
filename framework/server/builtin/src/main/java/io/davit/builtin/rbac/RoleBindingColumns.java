package io.davit.builtin.rbac;

import io.davit.kinds.table.Cells;
import io.davit.kinds.table.TablePrinter;
import io.davit.kinds.table.TablePrinterBuilder;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Table columns for RoleBindings and ClusterRoleBindings. */
final class RoleBindingColumns {

    private RoleBindingColumns() {}

    static TablePrinter forBindings() {
        return TablePrinterBuilder.withNameColumn()
                .textColumn(
                        "Role",
                        "The role that is granted.",
                        b -> Cells.stringAt(b, "roleRef", "kind") + "/" + Cells.stringAt(b, "roleRef", "name"))
                .ageColumn()
                .beginWideColumns()
                .textColumn("Users", "The users that are bound to the role.", b -> formatSubjects(b, "User"))
                .textColumn("Groups", "The groups that are bound to the role.", b -> formatSubjects(b, "Group"))
                .textColumn(
                        "ServiceAccounts",
                        "The service accounts that are bound to the role.",
                        b -> formatSubjects(b, "ServiceAccount"))
                .build();
    }

    private static String formatSubjects(ObjectNode binding, String kind) {
        List<String> names = new ArrayList<>();
        for (JsonNode subject : binding.path("subjects")) {
            if (Cells.stringAt(subject, "kind").equals(kind)) {
                String name = Cells.stringAt(subject, "name");
                names.add(kind.equals("ServiceAccount") ? Cells.stringAt(subject, "namespace") + "/" + name : name);
            }
        }
        return String.join(", ", names);
    }
}
