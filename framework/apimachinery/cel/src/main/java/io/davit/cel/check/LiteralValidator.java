package io.davit.cel.check;

import com.google.re2j.Pattern;
import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelReference;
import dev.cel.common.types.CelType;
import dev.cel.common.types.OptionalType;
import io.davit.cel.library.Function;
import io.davit.cel.library.LibrarySet;
import io.davit.cel.library.Patterns;
import io.davit.cel.library.TextFormat;
import io.davit.cel.value.Constants;
import io.davit.cel.value.Failure;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Validates literals at compile time: durations, timestamps, regular expressions and format strings must be valid, and
 * lists and maps must be homogeneous, except for format arguments.
 */
final class LiteralValidator {

    private static final List<String> CONVERSION_FUNCTIONS = List.of("duration", "timestamp", "matches");

    private final CelAbstractSyntaxTree ast;
    private final LibrarySet library;
    private final CompileErrors compileErrors;
    private final Set<Long> formatArgumentExprIds = new HashSet<>();

    private LiteralValidator(CelAbstractSyntaxTree ast, LibrarySet library, CompileErrors compileErrors) {
        this.ast = ast;
        this.library = library;
        this.compileErrors = compileErrors;
    }

    static void check(CelAbstractSyntaxTree ast, LibrarySet library, CompileErrors compileErrors) {
        compileErrors.setRoot(ast.getExpr());
        LiteralValidator literals = new LiteralValidator(ast, library, compileErrors);
        Expressions.visit(ast.getExpr(), literals::collectFormatArguments);
        Expressions.visit(ast.getExpr(), literals::check);
    }

    private void collectFormatArguments(CelExpr expr) {
        if (isCall(expr, "format")) {
            Expressions.visit(expr, inner -> formatArgumentExprIds.add(inner.id()));
            formatArgumentExprIds.remove(expr.id());
        }
    }

    private static boolean isCall(CelExpr expr, String function) {
        return expr.getKind() == CelExpr.ExprKind.Kind.CALL
                && expr.call().function().equals(function);
    }

    private void check(CelExpr expr) {
        switch (expr.getKind()) {
            case CALL -> checkCall(expr);
            case LIST -> checkList(expr);
            case MAP -> checkMap(expr);
            default -> {
                // not a literal
            }
        }
    }

    private void checkCall(CelExpr expr) {
        CelExpr.CelCall call = expr.call();
        if (call.function().equals("format")) {
            checkFormat(expr, call);
            return;
        }
        if (!CONVERSION_FUNCTIONS.contains(call.function()) || call.args().isEmpty()) {
            return;
        }
        CelExpr argument = call.args().getFirst();
        if (argument.getKind() == CelExpr.ExprKind.Kind.CONSTANT && !isValidLiteralArgument(expr, argument)) {
            compileErrors.add(ast.getSource(), argument.id(), "invalid " + call.function() + " argument");
        }
    }

    private static @Nullable String stringLiteral(CelExpr expr) {
        return expr.getKind() == CelExpr.ExprKind.Kind.CONSTANT
                        && expr.constant().getKind() == CelConstant.Kind.STRING_VALUE
                ? expr.constant().stringValue()
                : null;
    }

    private boolean isValidLiteralArgument(CelExpr expr, CelExpr argument) {
        String function = expr.call().function();
        String text = stringLiteral(argument);
        if (function.equals("matches")) {
            return text == null || Patterns.compile(text) instanceof Pattern;
        }
        Function conversion = library.function(function);
        List<String> overloads = ast.getReference(expr.id())
                .map(CelReference::overloadIds)
                .map(List::copyOf)
                .orElse(List.of());
        return conversion == null
                || !(conversion.body(overloads).call(new Object[] {Constants.value(argument.constant())})
                        instanceof Failure);
    }

    private void checkFormat(CelExpr expr, CelExpr.CelCall call) {
        String format = call.target().map(LiteralValidator::stringLiteral).orElse(null);
        if (format == null
                || call.args().size() != 1
                || call.args().getFirst().getKind() != CelExpr.ExprKind.Kind.LIST) {
            return;
        }
        List<CelExpr> values = call.args().getFirst().list().elements();
        long[] exprId = {expr.id()};
        String error = TextFormat.check(format, values.size(), (kind, argument) -> {
            CelExpr unsupported = findUnsupportedArgument(kind, values.get(argument));
            if (unsupported == null) {
                return null;
            }
            exprId[0] = unsupported.id();
            return ast.getTypeOrThrow(unsupported.id()).name();
        });
        if (error != null) {
            compileErrors.add(ast.getSource(), exprId[0], error);
        }
    }

    /** Returns the part of a value that a format clause does not support. */
    private @Nullable CelExpr findUnsupportedArgument(char kind, CelExpr value) {
        if (!TextFormat.fits(kind, ast.getTypeOrThrow(value.id()))) {
            return value;
        }
        if (kind != 's') {
            return null;
        }
        if (value.getKind() == CelExpr.ExprKind.Kind.LIST) {
            for (CelExpr element : value.list().elements()) {
                CelExpr unsupported = findUnsupportedArgument(kind, element);
                if (unsupported != null) {
                    return unsupported;
                }
            }
        }
        if (value.getKind() == CelExpr.ExprKind.Kind.MAP) {
            for (CelExpr.CelMap.Entry entry : value.map().entries()) {
                CelExpr unsupported = findUnsupportedArgument(kind, entry.key());
                unsupported = unsupported == null ? findUnsupportedArgument(kind, entry.value()) : unsupported;
                if (unsupported != null) {
                    return unsupported;
                }
            }
        }
        return null;
    }

    private void checkList(CelExpr expr) {
        if (formatArgumentExprIds.contains(expr.id())) {
            return;
        }
        CelType first = null;
        for (int i = 0; i < expr.list().elements().size(); i++) {
            CelExpr element = expr.list().elements().get(i);
            CelType type = typeOf(element, expr.list().optionalIndices().contains(i));
            if (first == null) {
                first = type;
            } else if (!first.equals(type)) {
                reportTypeMismatch(element, first, type);
                return;
            }
        }
    }

    private void checkMap(CelExpr expr) {
        if (formatArgumentExprIds.contains(expr.id())) {
            return;
        }
        CelType key = null;
        CelType value = null;
        for (CelExpr.CelMap.Entry entry : expr.map().entries()) {
            CelType keyType = typeOf(entry.key(), false);
            CelType valueType = typeOf(entry.value(), entry.optionalEntry());
            if (key == null || value == null) {
                key = keyType;
                value = valueType;
                continue;
            }
            if (!key.equals(keyType)) {
                reportTypeMismatch(entry.key(), key, keyType);
            }
            if (!value.equals(valueType)) {
                reportTypeMismatch(entry.value(), value, valueType);
            }
        }
    }

    private CelType typeOf(CelExpr expr, boolean optional) {
        CelType type = ast.getTypeOrThrow(expr.id());
        return optional && type instanceof OptionalType ? type.parameters().getFirst() : type;
    }

    private void reportTypeMismatch(CelExpr expr, CelType expected, CelType type) {
        compileErrors.add(
                ast.getSource(),
                expr.id(),
                "expected type '" + TypeNames.format(expected) + "' but found '" + TypeNames.format(type) + "'");
    }
}
