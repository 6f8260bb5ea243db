package io.davit.apiserver.jwt;

import io.davit.cel.Budget;
import io.davit.cel.Compilation;
import io.davit.cel.Compiler;
import io.davit.cel.Declarations;
import io.davit.cel.Outcome;
import io.davit.cel.Program;
import io.davit.cel.Type;
import io.davit.cel.Value;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.policy.PolicyTypes;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** A CEL expression over a token's claims, or over the user that is mapped from them. */
final class AuthenticationExpression {

    /** Declares {@code claims} as a map, because claims vary by issuer. */
    private static final Declarations CLAIMS_DECLARATIONS =
            Declarations.none().with("claims", Type.map(Type.STRING, Type.DYN));

    private static final Declarations USER_DECLARATIONS = Declarations.none().with("user", PolicyTypes.USER_INFO_TYPE);

    private final String variableName;
    private final Program program;

    private AuthenticationExpression(String variableName, Program program) {
        this.variableName = variableName;
        this.program = program;
    }

    /** Compiles a claim mapping. Records an error and returns null if it does not compile. */
    static @Nullable AuthenticationExpression compileMapping(String source, FieldPath path, FieldErrors errors) {
        return compile(source, "claims", CLAIMS_DECLARATIONS, List.of(), path, errors);
    }

    /** Compiles a claim validation rule. */
    static @Nullable AuthenticationExpression compileClaimRule(String source, FieldPath path, FieldErrors errors) {
        return compile(source, "claims", CLAIMS_DECLARATIONS, List.of(Type.BOOL), path, errors);
    }

    /** Compiles a user validation rule. */
    static @Nullable AuthenticationExpression compileUserRule(String source, FieldPath path, FieldErrors errors) {
        return compile(source, "user", USER_DECLARATIONS, List.of(Type.BOOL), path, errors);
    }

    private static @Nullable AuthenticationExpression compile(
            String source,
            String variable,
            Declarations declarations,
            List<Type> resultTypes,
            FieldPath path,
            FieldErrors errors) {
        return switch (Compiler.compile(source, declarations, resultTypes)) {
            case Compilation.Compiled compiled -> new AuthenticationExpression(variable, compiled.program());
            case Compilation.Mistyped mistyped -> {
                errors.invalid(path, source, "must evaluate to bool, not " + mistyped.found());
                yield null;
            }
            case Compilation.Rejected rejected -> {
                errors.invalid(path, source, rejected.message());
                yield null;
            }
        };
    }

    boolean evaluateBoolean(JsonNode input, Budget budget) {
        return evaluate(input, budget).isTrue();
    }

    /** Evaluates the expression to a string. */
    String evaluateString(JsonNode input, Budget budget) {
        Value value = evaluate(input, budget);
        String text = value.text();
        if (text == null) {
            throw new InvalidTokenException(
                    "an expression must evaluate to a string, but returned " + value.typeName());
        }
        return text;
    }

    /** Evaluates the expression to a string or a list of strings. An empty string or null yields an empty list. */
    List<String> evaluateStrings(JsonNode input, Budget budget) {
        return Claims.readStrings(evaluate(input, budget).toJson(), "an expression");
    }

    private Value evaluate(JsonNode input, Budget budget) {
        return switch (program.evaluate(Map.of(variableName, input), budget)) {
            case Outcome.Result result -> result.value();
            case Outcome.Failed failed -> throw new InvalidTokenException("an expression failed: " + failed.message());
            case Outcome.OverBudget ignored ->
                throw new InvalidTokenException("the expressions exceeded the cost limit");
        };
    }
}
