package io.davit.cel.rule;

import io.davit.cel.Compilation;
import io.davit.cel.Compiler;
import io.davit.cel.CostEstimate;
import io.davit.cel.Declarations;
import io.davit.cel.Program;
import io.davit.cel.Type;
import io.davit.schema.crd.SchemaPath;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * A validation rule with its compiled expressions or compile errors.
 *
 * @param compileError the rule's compile error; empty if it compiled or is blank
 * @param messageCompileError the compile error of its {@code messageExpression}
 * @param usesOldSelf whether it is a transition rule
 * @param path the field path for errors, relative to the value; empty for the value itself
 */
record CompiledRule(
        ValidationRule rule,
        @Nullable Program program,
        String compileError,
        CostEstimate cost,
        @Nullable Program messageProgram,
        String messageCompileError,
        CostEstimate messageCost,
        boolean usesOldSelf,
        String path) {

    static final String SELF_VARIABLE = "self";
    static final String OLD_SELF_VARIABLE = "oldSelf";

    private static final CostEstimate ZERO_COST = new CostEstimate(0, 0);

    /**
     * @param self the CEL type of {@code schema}, which is the original JSON schema that declares the rule
     */
    static CompiledRule compile(ValidationRule rule, Type self, ObjectNode schema) {
        if (rule.isBlank()) {
            return new CompiledRule(rule, null, "", ZERO_COST, null, "", ZERO_COST, false, "");
        }
        Declarations declarations = Declarations.none()
                .with(SELF_VARIABLE, self)
                .with(OLD_SELF_VARIABLE, rule.hasOptionalOldSelf() ? self.optional() : self);
        return switch (Compiler.compile(rule.rule(), declarations, List.of(Type.BOOL))) {
            case Compilation.Compiled(Program program, Type ignored, CostEstimate cost) ->
                compileMessageExpression(rule, program, cost, declarations, resolveFieldPath(rule, schema));
            case Compilation.Mistyped ignored -> withCompileError(rule, "cel expression must evaluate to a bool");
            case Compilation.Rejected rejected -> withCompileError(rule, rejected.message());
        };
    }

    private static CompiledRule withCompileError(ValidationRule rule, String problem) {
        return new CompiledRule(rule, null, problem, ZERO_COST, null, "", ZERO_COST, false, "");
    }

    private static CompiledRule compileMessageExpression(
            ValidationRule rule, Program program, CostEstimate cost, Declarations declarations, String path) {
        boolean usesOldSelf = program.variables().contains(OLD_SELF_VARIABLE);
        if (rule.messageExpression().isEmpty()) {
            return new CompiledRule(rule, program, "", cost, null, "", ZERO_COST, usesOldSelf, path);
        }
        return switch (Compiler.compile(rule.messageExpression(), declarations, List.of(Type.STRING))) {
            case Compilation.Compiled(Program message, Type ignored, CostEstimate messageCost) ->
                new CompiledRule(rule, program, "", cost, message, "", messageCost, usesOldSelf, path);
            case Compilation.Mistyped ignored ->
                new CompiledRule(
                        rule,
                        program,
                        "",
                        cost,
                        null,
                        "messageExpression must evaluate to a string",
                        ZERO_COST,
                        usesOldSelf,
                        path);
            case Compilation.Rejected rejected ->
                new CompiledRule(
                        rule,
                        program,
                        "",
                        cost,
                        null,
                        "messageExpression " + errorMessage(rejected),
                        ZERO_COST,
                        usesOldSelf,
                        path);
        };
    }

    private static String errorMessage(Compilation.Rejected rejected) {
        return switch (rejected.stage()) {
            case CHECK -> "compilation failed: " + rejected.faults();
            case PLAN -> "instantiation failed: " + rejected.faults();
        };
    }

    private static String resolveFieldPath(ValidationRule rule, ObjectNode schema) {
        return !rule.fieldPath().isEmpty()
                        && SchemaPath.find(rule.fieldPath(), schema, true)
                                instanceof SchemaPath.Found(String path, var ignored)
                ? path
                : "";
    }
}
