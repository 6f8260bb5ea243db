package io.davit.cel.check;

import dev.cel.common.ast.CelExpr;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/** Traverses expression trees. */
public final class Expressions {

    private Expressions() {}

    /** Visits every node of an expression of any depth, in no particular order. */
    public static void visit(CelExpr root, Consumer<CelExpr> visitor) {
        Deque<CelExpr> pending = new ArrayDeque<>();
        pending.push(root);
        while (!pending.isEmpty()) {
            CelExpr expr = pending.pop();
            visitor.accept(expr);
            switch (expr.getKind()) {
                case SELECT -> pending.push(expr.select().operand());
                case CALL -> {
                    expr.call().target().ifPresent(pending::push);
                    expr.call().args().forEach(pending::push);
                }
                case LIST -> expr.list().elements().forEach(pending::push);
                case STRUCT -> expr.struct().entries().forEach(entry -> pending.push(entry.value()));
                case MAP ->
                    expr.map().entries().forEach(entry -> {
                        pending.push(entry.key());
                        pending.push(entry.value());
                    });
                case COMPREHENSION -> {
                    CelExpr.CelComprehension fold = expr.comprehension();
                    pending.push(fold.iterRange());
                    pending.push(fold.accuInit());
                    pending.push(fold.loopCondition());
                    pending.push(fold.loopStep());
                    pending.push(fold.result());
                }
                default -> {
                    // a leaf
                }
            }
        }
    }

    /** Returns the IDs of the negative number literals in an expression. */
    static Set<Long> negativeLiteralIds(CelExpr root) {
        Set<Long> negative = new HashSet<>();
        visit(root, expr -> {
            if (expr.getKind() != CelExpr.ExprKind.Kind.CONSTANT) {
                return;
            }
            boolean isNegative = switch (expr.constant().getKind()) {
                case INT64_VALUE -> expr.constant().int64Value() < 0;
                case DOUBLE_VALUE -> expr.constant().doubleValue() < 0;
                default -> false;
            };
            if (isNegative) {
                negative.add(expr.id());
            }
        });
        return negative;
    }

    /**
     * Returns the dotted name, such as {@code a.b.c}, if the expression can be a qualified name; otherwise an empty
     * string.
     */
    public static String qualifiedName(CelExpr expr) {
        return switch (expr.getKind()) {
            case IDENT -> expr.ident().name();
            case SELECT -> {
                String prefix = expr.select().testOnly()
                        ? ""
                        : qualifiedName(expr.select().operand());
                yield prefix.isEmpty() ? "" : prefix + "." + expr.select().field();
            }
            default -> "";
        };
    }
}
