package io.davit.rbac;

import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * A RoleBinding or, with an empty namespace, a ClusterRoleBinding.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/access-authn-authz/rbac/#rolebinding-and-clusterrolebinding">RoleBinding
 *     and ClusterRoleBinding</a>
 */
public record Binding(String namespace, String name, RoleRef role, List<Subject> subjects) {

    public Binding {
        subjects = List.copyOf(subjects);
    }

    /** Reads a RoleBinding or a ClusterRoleBinding. */
    public static Binding of(ObjectNode object) {
        Meta meta = Meta.of(object);
        String namespace = meta.namespace();
        List<Subject> subjects = new ArrayList<>();
        object.path("subjects").forEach(each -> subjects.add(Subject.of(each, namespace)));
        return new Binding(namespace, meta.name(), roleOf(object), subjects);
    }

    /** Returns the {@code roleRef} of a binding. */
    public static RoleRef roleOf(ObjectNode binding) {
        boolean local = binding.path("roleRef").path("kind").asString("").equals("Role");
        return new RoleRef(
                local ? Meta.of(binding).namespace() : "",
                binding.path("roleRef").path("name").asString(""));
    }

    @Override
    public String toString() {
        String kind = namespace.isEmpty() ? "ClusterRoleBinding " : "RoleBinding ";
        return kind + Json.quote(namespace.isEmpty() ? name : name + "/" + namespace) + " of " + role.kind() + " "
                + Json.quote(role.name());
    }
}
