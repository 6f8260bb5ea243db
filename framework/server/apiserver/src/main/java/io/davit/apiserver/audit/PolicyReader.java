package io.davit.apiserver.audit;

import io.davit.apiserver.configuration.ConfigurationException;
import io.davit.apiserver.configuration.ConfigurationParser;
import io.davit.model.configuration.Section;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** Reads an audit policy from YAML or JSON. */
final class PolicyReader {

    private final FieldErrors errors = new FieldErrors();

    private PolicyReader() {}

    static AuditPolicy read(String yaml) {
        PolicyReader reader = new PolicyReader();
        AuditPolicy policy = reader.readPolicy(new Section(parseTree(yaml), FieldPath.root(), reader.errors));
        if (!reader.errors.isEmpty()) {
            throw new AuditException(reader.errors.inOneLine());
        }
        return policy;
    }

    private static JsonNode parseTree(String yaml) {
        try {
            return ConfigurationParser.parseTree(yaml, "Policy");
        } catch (ConfigurationException e) {
            throw new AuditException(String.valueOf(e.getMessage()), e);
        }
    }

    private AuditPolicy readPolicy(Section root) {
        root.requireKind("Policy", "audit.k8s.io/v1");
        root.section("metadata");
        Set<AuditStage> omitted = readOmitStages(root);
        boolean withoutManagedFields = root.flag("omitManagedFields");
        List<AuditRule> rules = new ArrayList<>();
        for (Section rule : root.sections("rules")) {
            rules.add(readRule(rule, omitted, withoutManagedFields));
        }
        root.end();
        if (rules.isEmpty()) {
            errors.required(root.at("rules"), "at least one rule is required");
        }
        return new AuditPolicy(rules);
    }

    private AuditRule readRule(Section rule, Set<AuditStage> omittedByAll, boolean withoutManagedFields) {
        AuditLevel level = rule.requiredChoice("level", AuditLevel.values());
        Set<AuditStage> omitted = readOmitStages(rule);
        omitted.addAll(omittedByAll);
        List<AuditRule.GroupResources> resources =
                rule.sections("resources").stream().map(this::readResources).toList();
        AuditRule auditRule = new AuditRule(
                new RequestAuditConfig(
                        level == null ? AuditLevel.NONE : level,
                        omitted,
                        rule.flag("omitManagedFields", withoutManagedFields)),
                rule.texts("users"),
                rule.texts("userGroups"),
                rule.texts("verbs"),
                resources,
                rule.texts("namespaces"),
                rule.texts("nonResourceURLs"));
        rule.end();
        validateNonResourceUrls(auditRule, rule.at("nonResourceURLs"));
        return auditRule;
    }

    private void validateNonResourceUrls(AuditRule rule, FieldPath field) {
        for (int i = 0; i < rule.nonResourceUrls().size(); i++) {
            String path = rule.nonResourceUrls().get(i);
            if (!path.equals("*") && !path.startsWith("/")) {
                errors.invalid(field.index(i), path, "non-resource URL rules must begin with a '/' character");
            }
            int star = path.indexOf('*');
            if (star >= 0 && star < path.length() - 1) {
                errors.invalid(
                        field.index(i), path, "non-resource URL wildcards '*' must be the final character of the rule");
            }
        }
        if (!rule.nonResourceUrls().isEmpty()
                && !(rule.resources().isEmpty() && rule.namespaces().isEmpty())) {
            errors.invalid(field, "rules cannot apply to both regular resources and non-resource URLs");
        }
    }

    private AuditRule.GroupResources readResources(Section section) {
        String group = section.text("group");
        if (group.contains("/")) {
            errors.invalid(section.at("group"), group, "must be a group without a version, such as apps");
        }
        List<String> resources = section.texts("resources");
        List<String> names = section.texts("resourceNames");
        if (resources.isEmpty() && !names.isEmpty()) {
            errors.invalid(section.at("resourceNames"), "using resourceNames requires at least one resource");
        }
        section.end();
        return new AuditRule.GroupResources(group, resources, names);
    }

    private static Set<AuditStage> readOmitStages(Section section) {
        Set<AuditStage> stages = EnumSet.noneOf(AuditStage.class);
        stages.addAll(section.choices("omitStages", AuditStage.values()));
        return stages;
    }
}
