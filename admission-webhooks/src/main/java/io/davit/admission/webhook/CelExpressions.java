package io.davit.admission.webhook;

import io.davit.model.json.Json;
import java.util.List;
import java.util.stream.Stream;

/** Combines CEL expressions, and folds constants and duplicates. */
final class CelExpressions {

    static final String TRUE = "true";
    static final String FALSE = "false";

    private CelExpressions() {}

    static String and(String... operands) {
        return and(Stream.of(operands));
    }

    static String and(Stream<String> operands) {
        return join(operands, " && ", TRUE, FALSE);
    }

    static String or(String... operands) {
        return or(Stream.of(operands));
    }

    static String or(Stream<String> operands) {
        return join(operands, " || ", FALSE, TRUE);
    }

    static String not(String operand) {
        return switch (operand) {
            case TRUE -> FALSE;
            case FALSE -> TRUE;
            default -> "!(" + operand + ")";
        };
    }

    static String in(String operand, List<String> values) {
        List<String> quoted = values.stream().distinct().map(Json::quote).toList();
        return switch (quoted.size()) {
            case 0 -> FALSE;
            case 1 -> operand + " == " + quoted.getFirst();
            default -> operand + " in " + quoted;
        };
    }

    private static String join(Stream<String> operands, String operator, String neutral, String decisive) {
        List<String> all =
                operands.filter(each -> !each.equals(neutral)).distinct().toList();
        if (all.contains(decisive)) {
            return decisive;
        }
        return switch (all.size()) {
            case 0 -> neutral;
            case 1 -> all.getFirst();
            default -> "(" + String.join(operator, all) + ")";
        };
    }
}
