package io.davit.admission.verdict;

import io.davit.admission.builtin.AdmissionTarget;
import io.davit.admission.manifest.Manifest;
import io.davit.cel.Type;
import io.davit.cel.check.ObjectLiterals;
import io.davit.kinds.codec.KindCodec;
import io.davit.kinds.type.BuiltInSchemas;
import io.davit.model.GroupVersionKind;
import io.davit.policy.MatchConstraints;
import io.davit.policy.PolicyTypeChecker;
import io.davit.policy.ResourceRule;
import io.davit.schema.Schema;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * A field that a policy reads or sets, but that none of its built-in kinds has. Other type errors are ignored, because
 * expressions are evaluated with dynamic types and often work despite them.
 *
 * @param failsEvaluation false if the policy tests whether the field is present
 */
public record UndefinedField(String message, boolean failsEvaluation) {

    private static final Pattern UNDEFINED_FIELD_PATTERN = Pattern.compile("\\d+:\\d+: undefined field '[^']*'");
    private static final int MAX_KINDS = 10;

    /** Returns none unless the manifest is a valid policy for built-in kinds. */
    public static List<UndefinedField> findAll(Manifest manifest) {
        // The expanded policy also declares the lookups.
        ObjectNode policy = PolicyResources.expand(List.of(manifest), Action.Deny)
                .getFirst()
                .object();
        List<GroupVersionKind> kinds = PolicyObjects.isPolicy(policy) ? builtInKindsOf(policy) : List.of();
        if (kinds.isEmpty() || kinds.size() > MAX_KINDS) {
            return List.of();
        }
        Map<String, String> expressions = expressionsByPath(manifest.object().path("spec"));
        List<UndefinedField> found = findReads(policy, expressions, kinds);
        expressions.forEach((path, expression) -> ObjectLiterals.assignedFields(expression).stream()
                .filter(field ->
                        path.contains("applyConfiguration") && kinds.stream().noneMatch(kind -> isDefined(field, kind)))
                .forEach(field -> found.add(new UndefinedField(path + " sets the undefined field " + field, true))));
        return found;
    }

    /** Returns no kinds if the policy may also match others. */
    private static List<GroupVersionKind> builtInKindsOf(ObjectNode policy) {
        Set<GroupVersionKind> kinds = new LinkedHashSet<>();
        for (ResourceRule rule :
                MatchConstraints.of(policy.at("/spec/matchConstraints")).rules()) {
            for (String entry : rule.resources()) {
                List<AdmissionTarget> named = AdmissionTarget.builtIn().stream()
                        .filter(each -> each.isNamedBy(rule, entry))
                        .toList();
                if (entry.contains("*")
                        || named.isEmpty()
                        || named.stream()
                                .anyMatch(each -> each.operations().contains("CONNECT")
                                        || KindCodec.forKind(each.kind()) == null)) {
                    return List.of();
                }
                named.forEach(each -> kinds.add(each.kind()));
            }
            if (!rule.groups().stream().allMatch(UndefinedField::isBuiltInGroup)) {
                return List.of();
            }
        }
        return List.copyOf(kinds);
    }

    private static boolean isBuiltInGroup(String group) {
        return AdmissionTarget.builtIn().stream()
                .anyMatch(each -> each.resource().group().equals(group));
    }

    private static Map<String, String> expressionsByPath(JsonNode spec) {
        Map<String, String> expressions = new LinkedHashMap<>();
        for (String field : List.of("matchConditions", "variables", "validations", "mutations")) {
            for (int i = 0; i < spec.path(field).size(); i++) {
                for (String pointer :
                        List.of("/expression", "/applyConfiguration/expression", "/jsonPatch/expression")) {
                    if (spec.path(field).path(i).at(pointer) instanceof StringNode text) {
                        expressions.put(
                                "spec." + field + "[" + i + "]" + pointer.replace('/', '.'), text.stringValue());
                    }
                }
            }
        }
        return expressions;
    }

    private static List<UndefinedField> findReads(
            ObjectNode policy, Map<String, String> expressions, List<GroupVersionKind> kinds) {
        // Only validations are type-checked, so the other expressions pose as such.
        ObjectNode checked = policy.withObjectProperty("spec").deepCopy();
        ArrayNode validations = checked.putArray("validations");
        Map<String, String> paths = new HashMap<>();
        expressions.forEach((path, expression) -> {
            paths.put("spec.validations[" + validations.size() + "].expression", path);
            validations.addObject().put("expression", expression);
        });
        List<UndefinedField> found = new ArrayList<>();
        for (PolicyTypeChecker.Warning warning : new PolicyTypeChecker(
                        checked, kinds.stream().map(UndefinedField::toTypedKind).toList(), null)
                .warnings()) {
            List<String> errors = UNDEFINED_FIELD_PATTERN
                    .matcher(warning.warning())
                    .results()
                    .map(MatchResult::group)
                    .toList();
            for (String error : new LinkedHashSet<>(errors)) {
                String field = error.substring(error.indexOf('\'') + 1, error.length() - 1);
                if (Collections.frequency(errors, error) >= kinds.size()
                        && kinds.stream()
                                .noneMatch(each -> hasFieldOmittedFromCelType(
                                        BuiltInSchemas.schemaFor(each), field, new HashSet<>()))) {
                    found.add(new UndefinedField(
                            paths.get(warning.fieldRef()) + " has an error at " + error,
                            !ExpressionText.of(policy).testsPresenceOf(field)));
                }
            }
        }
        return found;
    }

    /** @param path such as {@code Object.spec.containers.image} */
    private static boolean isDefined(String path, GroupVersionKind kind) {
        Schema schema = BuiltInSchemas.schemaFor(kind);
        for (String field : Stream.of(path.split("\\.")).skip(1).toList()) {
            Schema parent = Objects.requireNonNullElse(schema.items(), schema);
            if (parent.properties().isEmpty() || field.contains("__")) {
                // The field is a map key, or has an escaped name.
                return true;
            }
            Schema property = parent.property(field);
            if (property == null) {
                return false;
            }
            schema = property;
        }
        return true;
    }

    /** Returns whether a schema has a field of this name that CEL types omit, as they do quantities. */
    private static boolean hasFieldOmittedFromCelType(@Nullable Schema schema, String field, Set<String> visited) {
        if (schema == null || (!schema.reference().isEmpty() && !visited.add(schema.reference()))) {
            return false;
        }
        Schema property = schema.property(field);
        return (property != null && Type.of(property, false) == null)
                || hasFieldOmittedFromCelType(schema.items(), field, visited)
                || hasFieldOmittedFromCelType(schema.additionalProperties(), field, visited)
                || schema.properties().values().stream()
                        .anyMatch(each -> hasFieldOmittedFromCelType(each, field, visited));
    }

    private static PolicyTypeChecker.TypedKind toTypedKind(GroupVersionKind kind) {
        return new PolicyTypeChecker.TypedKind(
                kind,
                Objects.requireNonNullElse(
                        Type.ofResource(BuiltInSchemas.schemaFor(kind), kind.kind(), null), Type.DYN));
    }
}
