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
public final class PolicyCompiler {

    private final boolean mutating;
    private final boolean hasParams;
    private final boolean hasVariables;
    private final Map<String, Type> variableTypes = new LinkedHashMap<>();

    private PolicyCompiler(boolean mutating, boolean hasParams, boolean hasVariables) {
        this.mutating = mutating;
        this.hasParams = hasParams;
        this.hasVariables = hasVariables;
    }

    /**
     * Returns a compiler for a validating policy.
     *
     * @param hasParams whether it takes parameters
     * @param hasVariables whether it has variables
     */
    public static PolicyCompiler forValidatingPolicy(boolean hasParams, boolean hasVariables) {
        return new PolicyCompiler(false, hasParams, hasVariables);
    }

    /** Returns a compiler for a mutating policy. */
    public static PolicyCompiler forMutatingPolicy(boolean hasParams) {
        return new PolicyCompiler(true, hasParams, true);
    }

    /** Returns a compiler for a webhook's match conditions. */
    public static PolicyCompiler forWebhook() {
        return new PolicyCompiler(false, false, false);
    }

    public boolean isMutating() {
        return mutating;
    }

    /** Compiles a variable and declares it for later expressions, even if it does not compile. */
    public PolicyExpression compileVariable(String name, String expression) {
        Declarations declarations = declarations(true);
        return switch (Compiler.compile(expression, declarations)) {
            case Compilation.Compiled compiled -> {
                variableTypes.put(name, PolicyTypes.variableType(compiled.result()));
                yield new PolicyExpression.Compiled(expression, compiled.program());
            }
            case Compilation other -> {
                variableTypes.put(name, Type.DYN);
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
            String expression, Declarations declarations, String expectedTypeName, List<Type> results) {
        return toPolicyExpression(expression, Compiler.compile(expression, declarations, results), expectedTypeName);
    }

    private static PolicyExpression toPolicyExpression(
            String expression, Compilation compilation, String expectedTypeName) {
        return switch (compilation) {
            case Compilation.Compiled compiled -> new PolicyExpression.Compiled(expression, compiled.program());
            case Compilation.Rejected rejected ->
                new PolicyExpression.Invalid(rejected.message(), rejected.stage() == Compilation.Stage.PLAN);
            case Compilation.Mistyped mistyped ->
                new PolicyExpression.Invalid(
                        "must evaluate to " + expectedTypeName + " but got " + mistyped.found(), false);
        };
    }

    private Declarations declarations(boolean hasAuthorizer) {
        Declarations names = baseDeclarations(hasAuthorizer);
        return hasVariables ? PolicyTypes.withVariables(names, variableTypes) : names;
    }

    private Declarations baseDeclarations(boolean hasAuthorizer) {
        Declarations all = Declarations.none()
                .with("object", Type.DYN)
                .with("oldObject", Type.DYN)
                .with("namespaceObject", PolicyTypes.NAMESPACE_TYPE)
                .with("request", PolicyTypes.ADMISSION_REQUEST_TYPE);
        if (hasParams) {
            all = all.with("params", Type.DYN);
        }
        if (hasAuthorizer) {
            all = all.with("authorizer", Type.AUTHORIZER).with("authorizer.requestResource", Type.RESOURCE_CHECK);
        }
        return all;
    }
}
