package io.davit.apiserver.authorization;

import io.davit.cel.Compilation;
import io.davit.cel.Compiler;
import io.davit.cel.Declarations;
import io.davit.cel.Type;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.policy.MatchConditionResult;
import io.davit.policy.PolicyExpression;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * A CEL expression over {@code request}, the spec of a SubjectAccessReview. The webhook is called only if it evaluates
 * to true.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/access-authn-authz/authorization/#using-configuration-file-for-authorization">Match
 *     conditions</a>
 */
final class MatchCondition {

    private final PolicyExpression.Compiled expression;

    private MatchCondition(PolicyExpression.Compiled expression) {
        this.expression = expression;
    }

    /** Records an error and returns null if the expression does not compile. */
    static @Nullable MatchCondition compile(String source, FieldPath path, FieldErrors errors) {
        return switch (Compiler.compile(source, CelEnvironment.DECLARATIONS, List.of(Type.BOOL))) {
            case Compilation.Compiled compiled ->
                new MatchCondition(new PolicyExpression.Compiled(source, compiled.program()));
            case Compilation.Mistyped mistyped -> {
                errors.invalid(path, source, "must evaluate to bool but got " + mistyped.found());
                yield null;
            }
            case Compilation.Rejected rejected -> {
                errors.invalid(path, source, rejected.message());
                yield null;
            }
        };
    }

    /** Evaluates all conditions. A false result takes precedence over an evaluation error. */
    static MatchConditionResult evaluateAll(List<MatchCondition> conditions, ObjectNode spec) {
        return MatchConditionResult.evaluate(
                conditions.stream()
                        .<PolicyExpression>map(each -> each.expression)
                        .toList(),
                Map.of(),
                Map.of("request", spec)::get);
    }

    /** The CEL declarations, initialized lazily. */
    private static final class CelEnvironment {

        private static final Type STRING_LIST_TYPE = Type.list(Type.STRING);

        private static final Declarations DECLARATIONS = Declarations.none()
                .with(
                        "request",
                        Type.object(
                                "kubernetes.SubjectAccessReviewSpec",
                                Map.of(
                                        "resourceAttributes",
                                        resourceAttributesType(),
                                        "nonResourceAttributes",
                                        Type.object(
                                                "kubernetes.NonResourceAttributes",
                                                Map.of("path", Type.STRING, "verb", Type.STRING)),
                                        "user",
                                        Type.STRING,
                                        "groups",
                                        STRING_LIST_TYPE,
                                        "extra",
                                        Type.map(Type.STRING, STRING_LIST_TYPE),
                                        "uid",
                                        Type.STRING)));

        private static Type resourceAttributesType() {
            return Type.object(
                    "kubernetes.ResourceAttributes",
                    Map.of(
                            "namespace",
                            Type.STRING,
                            "verb",
                            Type.STRING,
                            "group",
                            Type.STRING,
                            "version",
                            Type.STRING,
                            "resource",
                            Type.STRING,
                            "subresource",
                            Type.STRING,
                            "name",
                            Type.STRING,
                            "fieldSelector",
                            selectorType("Field"),
                            "labelSelector",
                            selectorType("Label")));
        }

        private static Type selectorType(String name) {
            Type requirement = Type.object(
                    "kubernetes." + name + "SelectorRequirement",
                    Map.of("key", Type.STRING, "operator", Type.STRING, "values", STRING_LIST_TYPE));
            return Type.object(
                    "kubernetes." + name + "SelectorAttributes",
                    Map.of("rawSelector", Type.STRING, "requirements", Type.list(requirement)));
        }
    }
}
