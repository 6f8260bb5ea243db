package io.davit.builtin.rbac;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.builtin.rules.GoStructFormat;
import io.davit.model.error.FieldErrors;
import io.davit.model.name.Names;
import tools.jackson.databind.node.ObjectNode;

/** Defaults and validation for RoleBindings and ClusterRoleBindings, whose {@code roleRef} is immutable. */
final class RoleBindingStrategy extends KindStrategy {

    private static final String RBAC_API_GROUP = "rbac.authorization.k8s.io";

    private final boolean namespaced;

    RoleBindingStrategy(boolean namespaced) {
        super(Names::pathSegment);
        this.namespaced = namespaced;
    }

    @Override
    public void setDefaults(ObjectNode object) {
        Defaulting.defaultStringIfEmpty(Defaulting.ensureObject(object, "roleRef"), "apiGroup", RBAC_API_GROUP);
        for (ObjectNode subject : Defaulting.objectsInList(object, "subjects")) {
            String kind = Field.of(subject).get("kind").text();
            if (kind.equals("User") || kind.equals("Group")) {
                Defaulting.defaultStringIfEmpty(subject, "apiGroup", RBAC_API_GROUP);
            }
        }
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        Field role = Field.of(object).get("roleRef");
        fieldValidator.validateOneOf(role.get("apiGroup"), RBAC_API_GROUP);
        if (namespaced) {
            fieldValidator.validateOneOf(role.get("kind"), "Role", "ClusterRole");
        } else {
            fieldValidator.validateOneOf(role.get("kind"), "ClusterRole");
        }
        fieldValidator.validateRequiredString(role.get("name"), Names::pathSegment);
        Field.of(object).get("subjects").items().forEach(subject -> validateSubject(subject, fieldValidator));
    }

    private void validateSubject(Field subject, FieldValidator fieldValidator) {
        Field name = subject.get("name");
        fieldValidator.requireNonEmpty(name);
        switch (subject.get("kind").text()) {
            case "ServiceAccount" -> {
                if (!name.isZeroValue()) {
                    fieldValidator.validateString(name, Names::dns1123Subdomain);
                }
                if (!subject.get("apiGroup").isZeroValue()) {
                    fieldValidator.validateOneOf(subject.get("apiGroup"), "");
                }
                if (!namespaced) {
                    fieldValidator.requireNonEmpty(subject.get("namespace"));
                }
            }
            case "User", "Group" -> fieldValidator.validateOneOf(subject.get("apiGroup"), RBAC_API_GROUP);
            default -> fieldValidator.validateOneOf(subject.get("kind"), "ServiceAccount", "User", "Group");
        }
    }

    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        validate(object, errors);
        Field role = Field.of(object).get("roleRef");
        if (!role.semanticallyEquals(Field.of(old).get("roleRef"))) {
            errors.invalid(role.path(), GoStructFormat.format("RoleRef", role.value()), "cannot change roleRef");
        }
    }
}
