package io.davit.admission.resource;

import io.davit.admission.cluster.ServedResource;
import io.davit.admission.verdict.Action;
import io.davit.admission.verdict.PolicyResources;
import io.davit.cel.Type;
import io.davit.kinds.codec.KindCodec;
import io.davit.kinds.type.BuiltInSchemas;
import io.davit.model.GroupVersionKind;
import io.davit.policy.MatchConstraints;
import io.davit.policy.PolicyTypeChecker;
import io.davit.schema.Schema;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Finds a field that a policy reads but none of its built-in kinds has. Other type errors are ignored, because
 * expressions are evaluated with dynamic types and often work despite them.
 */
final class UndefinedFields {

    private static final Pattern UNDEFINED_FIELD_PATTERN = Pattern.compile("\\d+:\\d+: undefined field '[^']*'");
    private static final int MAX_KINDS = 10;

    private UndefinedFields() {}

    static Optional<String> find(ObjectNode resource, MatchConstraints constraints, List<ServedResource> matched) {
        boolean hasOtherKinds = constraints.rules().stream()
                .flatMap(rule -> rule.resources().stream())
                .anyMatch(each -> each.contains("/") || each.contains("*"));
        if (hasOtherKinds
                || matched.size() > MAX_KINDS
                || matched.stream().anyMatch(each -> KindCodec.forKind(each.kind()) == null)) {
            return Optional.empty();
        }
        JsonNode spec = resource.path("spec");
        // The expanded policy also declares the lookups.
        ObjectNode checked = PolicyResources.expand(
                        List.of(Revision.of(resource).toManifest(resource)), Action.Deny)
                .getFirst()
                .object()
                .withObjectProperty("spec");
        // Only validations are type-checked, so the other expressions pose as such.
        ArrayNode expressions = checked.putArray("validations");
        Map<String, String> paths = new HashMap<>();
        for (String field : List.of("matchConditions", "variables", "validations")) {
            for (int i = 0; i < spec.path(field).size(); i++) {
                paths.put(
                        "spec.validations[%d].expression".formatted(expressions.size()),
                        "spec.%s[%d].expression".formatted(field, i));
                expressions
                        .addObject()
                        .put(
                                "expression",
                                spec.path(field).path(i).path("expression").asString(""));
            }
        }
        List<PolicyTypeChecker.TypedKind> kinds =
                matched.stream().map(each -> toTypedKind(each.kind())).toList();
        for (PolicyTypeChecker.Warning warning : new PolicyTypeChecker(checked, kinds, null).warnings()) {
            List<String> errors = UNDEFINED_FIELD_PATTERN
                    .matcher(warning.warning())
                    .results()
                    .map(MatchResult::group)
                    .toList();
            for (String error : errors) {
                String field = error.substring(error.indexOf('\'') + 1, error.length() - 1);
                if (Collections.frequency(errors, error) >= kinds.size()
                        && matched.stream()
                                .noneMatch(each -> hasFieldOmittedFromCelType(
                                        BuiltInSchemas.schemaFor(each.kind()), field, new HashSet<>()))) {
                    return Optional.of(paths.get(warning.fieldRef()) + " has an error at " + error);
                }
            }
        }
        return Optional.empty();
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
