package io.davit.builtin.flowcontrol;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.error.FieldErrors;
import io.davit.model.name.Names;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/** Validates a FlowSchema rule: its subjects, and its resource and non-resource rules. */
final class FlowSchemaRules {

    private static final List<String> SUPPORTED_VERBS =
            List.of("create", "delete", "deletecollection", "get", "list", "patch", "proxy", "update", "watch");

    private FlowSchemaRules() {}

    static void validateRule(Field rule, FieldValidator fieldValidator) {
        Field subjects = rule.get("subjects");
        if (subjects.size() == 0) {
            fieldValidator.required(subjects, "subjects must contain at least one value");
        }
        subjects.items().forEach(subject -> validateSubject(subject, fieldValidator));
        if (rule.get("resourceRules").size() + rule.get("nonResourceRules").size() == 0) {
            fieldValidator.required(rule, "at least one of resourceRules and nonResourceRules has to be non-empty");
        }
        rule.get("resourceRules").items().forEach(each -> validateResourceRule(each, fieldValidator));
        rule.get("nonResourceRules").items().forEach(each -> validateNonResourceRule(each, fieldValidator));
    }

    static void validateConditions(ObjectNode object, FieldErrors errors) {
        Set<String> types = new HashSet<>();
        for (Field condition : Field.of(object).get("status", "conditions").items()) {
            Field type = condition.get("type");
            if (!types.add(type.text())) {
                errors.duplicate(type.path(), type.text());
            }
            FieldValidator.reportingTo(errors).requireNonEmpty(type);
        }
    }

    private static void validateSubject(Field subject, FieldValidator fieldValidator) {
        String kind = subject.get("kind").text();
        if (!fieldValidator.validateOneOf(subject.get("kind"), "Group", "ServiceAccount", "User")) {
            return;
        }
        String kindField = uncapitalize(kind);
        if (subject.get(kindField).isAbsent()) {
            fieldValidator.required(
                    subject.get(kindField), kindField + " is required when subject kind is '" + kind + "'");
        } else {
            validateSubjectName(subject.get(kindField), kind, fieldValidator);
        }
        for (String other : List.of("ServiceAccount", "User", "Group")) {
            Field field = subject.get(uncapitalize(other));
            if (!other.equals(kind) && field.isPresent()) {
                fieldValidator.forbidden(
                        field, uncapitalize(other) + " is forbidden when subject kind is not '" + other + "'");
            }
        }
    }

    private static String uncapitalize(String kind) {
        return kind.substring(0, 1).toLowerCase(Locale.ROOT) + kind.substring(1);
    }

    private static void validateSubjectName(Field subject, String kind, FieldValidator fieldValidator) {
        Field name = subject.get("name");
        boolean exists = fieldValidator.requireNonEmpty(name);
        if (!kind.equals("ServiceAccount")) {
            return;
        }
        if (exists && !name.textEquals("*")) {
            fieldValidator.validateString(name, Names::dns1123Subdomain);
        }
        Field namespace = subject.get("namespace");
        if (namespace.isZeroValue()) {
            fieldValidator.required(namespace, "must specify namespace for service account");
        } else {
            fieldValidator.validateString(namespace, Names::dns1123Label);
        }
    }

    private static void validateVerbs(Field verbs, FieldValidator fieldValidator) {
        if (verbs.size() == 0) {
            fieldValidator.required(verbs, "verbs must contain at least one value");
        } else if (validateWildcardIsAlone(verbs, "verbs", fieldValidator)
                && !verbs.strings().equals(List.of("*"))
                && !SUPPORTED_VERBS.containsAll(verbs.strings())) {
            fieldValidator.errors().notSupported(verbs.path(), verbs.value(), SUPPORTED_VERBS);
        }
    }

    private static boolean validateWildcardIsAlone(Field list, String description, FieldValidator fieldValidator) {
        boolean mixed = list.size() > 1 && list.strings().contains("*");
        if (mixed) {
            fieldValidator.invalid(list, "if '*' is present, must not specify other " + description);
        }
        return !mixed;
    }

    private static void validateResourceRule(Field rule, FieldValidator fieldValidator) {
        validateVerbs(rule.get("verbs"), fieldValidator);
        if (rule.get("apiGroups").size() == 0) {
            fieldValidator.required(rule.get("apiGroups"), "resource rules must supply at least one api group");
        }
        validateWildcardIsAlone(rule.get("apiGroups"), "api groups", fieldValidator);
        if (rule.get("resources").size() == 0) {
            fieldValidator.required(rule.get("resources"), "resource rules must supply at least one resource");
        }
        validateWildcardIsAlone(rule.get("resources"), "resources", fieldValidator);
        Field namespaces = rule.get("namespaces");
        if (namespaces.size() == 0 && !rule.get("clusterScope").isTrue()) {
            fieldValidator.required(
                    namespaces, "resource rules that are not cluster scoped must supply at least one namespace");
        } else if (validateWildcardIsAlone(namespaces, "namespaces", fieldValidator)) {
            namespaces.items().stream()
                    .filter(namespace -> !namespace.textEquals("*"))
                    .forEach(namespace -> validateNamespace(namespace, fieldValidator));
        }
    }

    private static void validateNamespace(Field namespace, FieldValidator fieldValidator) {
        Names.dns1123Label(namespace.text())
                .forEach(problem -> fieldValidator.reportInvalidString(
                        namespace, "each member of this list must be '*' or a DNS-1123 label; " + problem));
    }

    private static void validateNonResourceRule(Field rule, FieldValidator fieldValidator) {
        validateVerbs(rule.get("verbs"), fieldValidator);
        Field urls = rule.get("nonResourceURLs");
        if (urls.size() == 0) {
            fieldValidator.required(urls, "nonResourceURLs must contain at least one value");
        } else if (validateWildcardIsAlone(urls, "non-resource URLs", fieldValidator)
                && !urls.strings().equals(List.of("*"))) {
            urls.items().forEach(url -> validateNonResourceUrl(url, fieldValidator));
        }
    }

    private static void validateNonResourceUrl(Field url, FieldValidator fieldValidator) {
        String text = url.text();
        if (text.isEmpty()) {
            fieldValidator.reportInvalidString(url, "must not be empty");
            return;
        }
        if (text.equals("/")) {
            return;
        }
        if (!text.startsWith("/")) {
            fieldValidator.reportInvalidString(url, "must start with slash");
        }
        if (text.contains(" ")) {
            fieldValidator.reportInvalidString(url, "must not contain white-space");
        }
        if (text.contains("//")) {
            fieldValidator.reportInvalidString(url, "must not contain double slash");
        }
        int star = text.indexOf('*');
        if (star >= 0 && (star != text.length() - 1 || !text.endsWith("/*"))) {
            fieldValidator.reportInvalidString(url, "wildcard can only do suffix matching");
        }
    }
}
