package io.davit.builtin.rbac;

import io.davit.kinds.table.Columns;
import io.davit.kinds.table.Read;
import io.davit.kinds.table.TablePrinter;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Table columns for RoleBindings and ClusterRoleBindings. */
final class RoleBindingColumns {

    private RoleBindingColumns() {}

    static TablePrinter bindings() {
        return Columns.named()
                .text(
                        "Role",
                        "The role that is granted.",
                        b -> Read.text(b, "roleRef", "kind") + "/" + Read.text(b, "roleRef", "name"))
                .age()
                .wide()
                .text("Users", "The users that are bound to the role.", b -> subjects(b, "User"))
                .text("Groups", "The groups that are bound to the role.", b -> subjects(b, "Group"))
                .text("ServiceAccounts", "The service accounts that are bound to the role.", b -> subjects(b, "ServiceAccount"))
                .build();
    }

    private static String subjects(ObjectNode binding, String kind) {
        List<String> names = new ArrayList<>();
        for (JsonNode subject : binding.path("subjects")) {
            if (Read.text(subject, "kind").equals(kind)) {
                String name = Read.text(subject, "name");
                names.add(kind.equals("ServiceAccount") ? Read.text(subject, "namespace") + "/" + name : name);
            }
        }
        return String.join(", ", names);
    }
}
