package io.davit.builtin.rbac;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.error.ApiException;
import io.davit.model.error.FieldErrors;
import io.davit.model.name.Names;
import io.davit.model.selector.LabelSelector;
import tools.jackson.databind.node.ObjectNode;

/** Validation for Roles and ClusterRoles. */
final class RoleStrategy extends KindStrategy {

    private final boolean namespaced;

    RoleStrategy(boolean namespaced) {
        super(Names::pathSegment);
        this.namespaced = namespaced;
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        Field.of(object).get("rules").items().forEach(rule -> validateRule(rule, fieldValidator));
        Field aggregation = Field.of(object).get("aggregationRule");
        if (!namespaced && aggregation.isPresent()) {
            Field selectors = aggregation.get("clusterRoleSelectors");
            if (selectors.size() == 0) {
                fieldValidator.required(
                        selectors, "at least one clusterRoleSelector required if aggregationRule is non-nil");
            }
            selectors.items().forEach(selector -> validateSelector(selector, fieldValidator));
        }
    }

    private static void validateSelector(Field selector, FieldValidator fieldValidator) {
        fieldValidator.validateLabelSelector(selector);
        try {
            LabelSelector.of(selector.value());
        } catch (ApiException notValid) {
            fieldValidator.errors().invalid(selector.path(), null, "invalid label selector.");
        }
    }

    private void validateRule(Field rule, FieldValidator fieldValidator) {
        Field groups = rule.get("apiGroups");
        Field resources = rule.get("resources");
        Field paths = rule.get("nonResourceURLs");
        if (rule.get("verbs").size() == 0) {
            fieldValidator.required(rule.get("verbs"), "verbs must contain at least one value");
        }
        if (paths.size() > 0) {
            if (namespaced) {
                fieldValidator.invalid(paths, "namespaced rules cannot apply to non-resource URLs");
            }
            if (groups.size() + resources.size() + rule.get("resourceNames").size() > 0) {
                fieldValidator.invalid(paths, "rules cannot apply to both regular resources and non-resource URLs");
            }
            return;
        }
        if (groups.size() == 0) {
            fieldValidator.required(groups, "resource rules must supply at least one api group");
        }
        if (resources.size() == 0) {
            fieldValidator.required(resources, "resource rules must supply at least one resource");
        }
    }
}
