package io.davit.policy;

import io.davit.model.error.Reason;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A ValidatingAdmissionPolicy with compiled expressions.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/validating-admission-policy/">Validating Admission Policy</a>
 */
public record ValidatingPolicy(
        String name,
        MatchConstraints matchConstraints,
        @Nullable ParamKind paramKind,
        boolean ignoresFailures,
        Map<String, PolicyExpression> variables,
        List<PolicyExpression> matchConditions,
        List<Validation> validations,
        List<AuditAnnotation> auditAnnotations)
        implements Policy {

    /**
     * A validation.
     *
     * @param source the source of the expression
     * @param message the failure message, which may be empty
     * @param messageExpression computes the failure message; may be null
     */
    record Validation(
            PolicyExpression expression,
            String source,
            String message,
            @Nullable PolicyExpression messageExpression,
            Reason reason) {}

    /** An audit annotation. */
    record AuditAnnotation(String key, PolicyExpression value) {}

    public static ValidatingPolicy of(ObjectNode object) {
        JsonNode spec = object.path("spec");
        ParamKind params = ParamKind.of(spec.path("paramKind"));
        PolicyCompiler expressions = PolicyCompiler.forValidatingPolicy(params != null, true);
        Map<String, PolicyExpression> variables = compileVariables(spec, expressions);
        return new ValidatingPolicy(
                object.path("metadata").path("name").asString(""),
                MatchConstraints.of(spec.path("matchConstraints")),
                params,
                spec.path("failurePolicy").asString("").equals("Ignore"),
                variables,
                compileMatchConditions(spec, expressions),
                compileValidations(spec, expressions),
                compileAuditAnnotations(spec, expressions));
    }

    public ValidatingPolicy withVariables(Map<String, PolicyExpression> newVariables) {
        return new ValidatingPolicy(
                name,
                matchConstraints,
                paramKind,
                ignoresFailures,
                newVariables,
                matchConditions,
                validations,
                auditAnnotations);
    }

    static Map<String, PolicyExpression> compileVariables(JsonNode spec, PolicyCompiler expressions) {
        Map<String, PolicyExpression> variables = new LinkedHashMap<>();
        for (JsonNode variable : spec.path("variables")) {
            String name = stringField(variable, "name");
            variables.put(name, expressions.compileVariable(name, stringField(variable, "expression")));
        }
        return variables;
    }

    static List<PolicyExpression> compileMatchConditions(JsonNode spec, PolicyCompiler expressions) {
        List<PolicyExpression> conditions = new ArrayList<>();
        spec.path("matchConditions")
                .forEach(condition ->
                        conditions.add(expressions.compileMatchCondition(stringField(condition, "expression"))));
        return conditions;
    }

    private static List<Validation> compileValidations(JsonNode spec, PolicyCompiler expressions) {
        List<Validation> validations = new ArrayList<>();
        for (JsonNode each : spec.path("validations")) {
            String text = stringField(each, "expression");
            String message = stringField(each, "messageExpression");
            validations.add(new Validation(
                    expressions.compileValidation(text),
                    text,
                    stringField(each, "message"),
                    message.isEmpty() ? null : expressions.compileMessage(message),
                    parseReason(stringField(each, "reason"))));
        }
        return validations;
    }

    private static Reason parseReason(String reason) {
        return switch (reason) {
            case "Forbidden" -> Reason.FORBIDDEN;
            case "Unauthorized" -> Reason.UNAUTHORIZED;
            case "RequestEntityTooLarge" -> Reason.REQUEST_ENTITY_TOO_LARGE;
            default -> Reason.INVALID;
        };
    }

    private static List<AuditAnnotation> compileAuditAnnotations(JsonNode spec, PolicyCompiler expressions) {
        List<AuditAnnotation> annotations = new ArrayList<>();
        spec.path("auditAnnotations")
                .forEach(each -> annotations.add(new AuditAnnotation(
                        stringField(each, "key"),
                        expressions.compileAuditAnnotation(stringField(each, "valueExpression")))));
        return annotations;
    }

    static String stringField(JsonNode node, String field) {
        return node.path(field).asString("");
    }
}
