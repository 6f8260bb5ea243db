package io.davit.cel.check;

import dev.cel.common.CelValidationException;
import dev.cel.common.ast.CelExpr;
import java.util.ArrayList;
import java.util.List;

/** Reads the object literals of an expression, whose fields are checked only when a mutation is applied. */
public final class ObjectLiterals {

    private ObjectLiterals() {}

    /** Returns the fields that are set, such as {@code Object.spec.replicas}; none if the expression does not parse. */
    public static List<String> assignedFields(String expression) {
        List<String> fields = new ArrayList<>();
        try {
            Expressions.visit(Checker.parse(expression).getAst().getExpr(), expr -> {
                if (expr.getKind() == CelExpr.ExprKind.Kind.STRUCT) {
                    expr.struct()
                            .entries()
                            .forEach(entry -> fields.add(expr.struct().messageName() + "." + entry.fieldKey()));
                }
            });
            return fields;
        } catch (CelValidationException e) {
            return List.of();
        }
    }
}
