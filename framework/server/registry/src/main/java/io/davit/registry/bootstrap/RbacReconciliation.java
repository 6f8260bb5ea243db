package io.davit.registry.bootstrap;

import io.davit.rbac.Binding;
import io.davit.rbac.Rights;
import io.davit.rbac.Rule;
import io.davit.rbac.Subject;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Restores missing rules, subjects and labels in the default roles and bindings at each start. Additions are kept, and
 * objects whose {@code rbac.authorization.kubernetes.io/autoupdate} annotation is {@code false} are left unchanged.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/access-authn-authz/rbac/#auto-reconciliation">Auto-reconciliation</a>
 */
final class RbacReconciliation {

    private static final String API_GROUP_PREFIX = "rbac.authorization.k8s.io/";
    private static final String AUTOUPDATE_ANNOTATION = "rbac.authorization.kubernetes.io/autoupdate";

    private RbacReconciliation() {}

    /** Returns whether a bootstrap object is a role or a binding. */
    static boolean appliesTo(ObjectNode expected) {
        return expected.path("apiVersion").asString("").startsWith(API_GROUP_PREFIX);
    }

    /** Returns the existing object with any missing parts added. */
    static ObjectNode reconcile(ObjectNode existing, ObjectNode expected) {
        ObjectNode next = existing.deepCopy();
        if (existing.path("metadata")
                .path("annotations")
                .path(AUTOUPDATE_ANNOTATION)
                .asString("")
                .equals("false")) {
            return next;
        }
        for (String field : List.of("labels", "annotations")) {
            expected.path("metadata").path(field).properties().forEach(each -> {
                ObjectNode target = next.withObjectProperty("metadata").withObjectProperty(field);
                if (!target.has(each.getKey())) {
                    target.set(each.getKey(), each.getValue());
                }
            });
        }
        if (!existing.path("rules").equals(expected.path("rules"))) {
            Rights permissions = new Rights(Rule.all(existing.path("rules")), "");
            for (JsonNode rule : expected.path("rules")) {
                if (!permissions.include(Rule.of(rule))) {
                    ensureArray(next, "rules").add(rule);
                }
            }
        }
        String namespace = existing.path("metadata").path("namespace").asString("");
        List<Subject> subjects = Binding.of(existing).subjects();
        for (JsonNode subject : expected.path("subjects")) {
            if (!subjects.contains(Subject.of(subject, namespace))) {
                ensureArray(next, "subjects").add(subject);
            }
        }
        return next;
    }

    /** Returns the array in a field, which may be absent or null. */
    private static ArrayNode ensureArray(ObjectNode object, String field) {
        return object.get(field) instanceof ArrayNode existing ? existing : object.putArray(field);
    }
}
