package io.davit.policy;

import io.davit.cel.Compiler;
import io.davit.cel.Declarations;
import io.davit.cel.Inference;
import io.davit.cel.Type;
import io.davit.model.GroupVersionKind;
import io.davit.model.error.FieldPath;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Type-checks the validations of a policy against the schemas of the resources that it matches. Errors become warnings
 * in the policy's status.
 *
 * <p>Validation and message expressions are checked separately for each kind; match conditions and audit annotations
 * are not checked. A variable matters only if a validation uses it, and one that does not compile has a dynamic type.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/access-authn-authz/validating-admission-policy/#type-checking">Type
 *     checking</a>
 */
public final class PolicyTypeChecker {

    private static final FieldPath VALIDATIONS_PATH = FieldPath.of("spec").child("validations");

    /** The type errors of one expression across all kinds. */
    public record Warning(String fieldRef, String warning) {}

    private final JsonNode spec;
    private final List<KindDeclarations> kinds;

    /**
     * A kind that a policy matches.
     *
     * @param type the CEL type of its objects
     */
    public record TypedKind(GroupVersionKind kind, Type type) {}

    /**
     * @param objects the kinds that the policy matches, in the order in which warnings are reported
     * @param params the type of its parameters; null if it has none, or their kind is not served
     */
    public PolicyTypeChecker(JsonNode spec, List<TypedKind> objects, @Nullable Type params) {
        this.spec = spec;
        Type paramType = params == null ? Type.DYN : params;
        this.kinds = objects.stream()
                .map(each -> new KindDeclarations(each.kind(), declarations(each.type(), paramType)))
                .toList();
    }

    /** Returns the warnings in the order of the validations, each followed by that of its message expression. */
    public List<Warning> warnings() {
        List<Warning> warnings = new ArrayList<>();
        int index = 0;
        for (JsonNode validation : spec.path("validations")) {
            FieldPath path = VALIDATIONS_PATH.index(index++);
            checkExpression(validation, "expression", path, warnings);
            if (!stringField(validation, "messageExpression").isEmpty()) {
                checkExpression(validation, "messageExpression", path, warnings);
            }
        }
        return warnings;
    }

    private void checkExpression(JsonNode validation, String field, FieldPath path, List<Warning> warnings) {
        List<String> errors = new ArrayList<>();
        for (KindDeclarations kind : kinds) {
            if (Compiler.infer(stringField(validation, field), kind.declarations)
                    instanceof Inference.Faulty(String reason)) {
                errors.add(format(kind.kind) + ": " + reason + "\n");
            }
        }
        if (!errors.isEmpty()) {
            warnings.add(new Warning(path.child(field).toString(), String.join("\n", errors)));
        }
    }

    private static String format(GroupVersionKind kind) {
        return kind.group() + "/" + kind.version() + ", Kind=" + kind.kind();
    }

    /** Returns the declarations that a validation can use, including the policy's variables. */
    private Declarations declarations(Type object, Type params) {
        Declarations names = Declarations.none()
                .with("object", object)
                .with("oldObject", object)
                .with("namespaceObject", PolicyTypes.NAMESPACE_TYPE)
                .with("request", PolicyTypes.ADMISSION_REQUEST_TYPE)
                .with("authorizer", Type.AUTHORIZER);
        if (spec.path("paramKind").isObject()) {
            names = names.with("params", params);
        }
        if (spec.has("mutations")) {
            names = names.forMutation();
        }
        Map<String, Type> variables = new LinkedHashMap<>();
        for (JsonNode variable : spec.path("variables")) {
            Type type = switch (Compiler.infer(
                    stringField(variable, "expression"), PolicyTypes.withVariables(names, variables))) {
                case Inference.Typed typed -> PolicyTypes.variableType(typed.type());
                case Inference.Faulty faulty -> Type.DYN;
            };
            variables.put(stringField(variable, "name"), type);
        }
        return PolicyTypes.withVariables(names, variables);
    }

    private static String stringField(JsonNode node, String field) {
        return node.path(field).asString("");
    }

    private record KindDeclarations(GroupVersionKind kind, Declarations declarations) {}
}
