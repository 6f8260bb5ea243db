package io.davit.policy;

import io.davit.cel.Compilation;
import io.davit.cel.Compiler;
import io.davit.cel.Declarations;
import io.davit.cel.Type;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Compiles the expressions of one policy, or a webhook's match conditions. Variables are declared one by one, and later expressions can use them.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/validating-admission-policy/#validation-expression">Validation expression</a>
 */
public final class PolicyExpressions {

    private final boolean mutates;
    private final boolean hasParams;
    private final boolean hasVariables;
    private final Map<String, Type> variables = new LinkedHashMap<>();

    private PolicyExpressions(boolean mutates, boolean hasParams, boolean hasVariables) {
        this.mutates = mutates;
        this.hasParams = hasParams;
        this.hasVariables = hasVariables;
    }

    /**
     * Returns a compiler for a validating policy.
     *
     * @param params whether it takes parameters
     * @param hasVariables whether it has variables
     */
    public static PolicyExpressions forValidatingPolicy(boolean params, boolean hasVariables) {
        return new PolicyExpressions(false, params, hasVariables);
    }

    /** Returns a compiler for a mutating policy. */
    public static PolicyExpressions forMutatingPolicy(boolean params) {
        return new PolicyExpressions(true, params, true);
    }

    /** Returns a compiler for a webhook's match conditions. */
    public static PolicyExpressions forWebhook() {
        return new PolicyExpressions(false, false, false);
    }

    public boolean mutates() {
        return mutates;
    }

    /** Compiles a variable and declares it for later expressions, even if it does not compile. */
    public PolicyExpression compileVariable(String name, String expression) {
        Declarations declarations = declarations(true);
        return switch (Compiler.compile(expression, declarations)) {
            case Compilation.Compiled compiled -> {
                variables.put(name, PolicyTypes.variableType(compiled.result()));
                yield new PolicyExpression.Compiled(expression, compiled.program());
            }
            case Compilation other -> {
                variables.put(name, Type.DYN);
                yield toPolicyExpression(expression, other, "");
            }
        };
    }

    /** Compiles a match condition, which cannot use the policy's variables. */
    public PolicyExpression compileMatchCondition(String expression) {
        return compile(expression, baseDeclarations(true), "bool", List.of(Type.BOOL));
    }

    public PolicyExpression compileValidation(String expression) {
        return compile(expression, declarations(true), "bool", List.of(Type.BOOL));
    }

    public PolicyExpression compileMessage(String expression) {
        return compile(expression, declarations(false), "string", List.of(Type.STRING));
    }

    public PolicyExpression compileAuditAnnotation(String expression) {
        return compile(expression, declarations(true), "one of [string null_type]", List.of(Type.STRING, Type.NULL));
    }

    public PolicyExpression compileApplyConfiguration(String expression) {
        return compile(expression, declarations(true).forMutation(), "Object", List.of(Type.OBJECT_PATCH));
    }

    public PolicyExpression compileJsonPatch(String expression) {
        return compile(
                expression, declarations(true).forMutation(), "list(JSONPatch)", List.of(Type.list(Type.JSON_PATCH)));
    }

    private static PolicyExpression compile(
            String expression, Declarations declarations, String desired, List<Type> results) {
        return toPolicyExpression(expression, Compiler.compile(expression, declarations, results), desired);
    }

    private static PolicyExpression toPolicyExpression(String expression, Compilation compilation, String desired) {
        return switch (compilation) {
            case Compilation.Compiled compiled -> new PolicyExpression.Compiled(expression, compiled.program());
            case Compilation.Rejected rejected ->
                new PolicyExpression.Invalid(rejected.message(), rejected.stage() == Compilation.Stage.PLAN);
            case Compilation.Mistyped mistyped ->
                new PolicyExpression.Invalid("must evaluate to " + desired + " but got " + mistyped.found(), false);
        };
    }

    private Declarations declarations(boolean authorizer) {
        Declarations names = baseDeclarations(authorizer);
        return hasVariables ? PolicyTypes.withVariables(names, variables) : names;
    }

    private Declarations baseDeclarations(boolean authorizer) {
        Declarations all = Declarations.none()
                .with("object", Type.DYN)
                .with("oldObject", Type.DYN)
                .with("namespaceObject", PolicyTypes.NAMESPACE)
                .with("request", PolicyTypes.REQUEST);
        if (hasParams) {
            all = all.with("params", Type.DYN);
        }
        if (authorizer) {
            all = all.with("authorizer", Type.AUTHORIZER).with("authorizer.requestResource", Type.RESOURCE_CHECK);
        }
        return all;
    }
}
