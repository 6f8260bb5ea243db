package io.davit.kubelet.simulation.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Evaluates arithmetic expansion, {@code $((…))}: integers, variables, parentheses and the common operators. */
final class Arithmetic {

    private static final Pattern TOKEN_PATTERN =
            Pattern.compile("\\s*(\\d+|\\$?[A-Za-z_]\\w*|==|!=|<=|>=|&&|\\|\\||[-+*/%()<>])");
    private static final List<List<String>> PRECEDENCE_LEVELS = List.of(
            List.of("||"),
            List.of("&&"),
            List.of("==", "!="),
            List.of("<", ">", "<=", ">="),
            List.of("+", "-"),
            List.of("*", "/", "%"));

    private final Shell shell;
    private final List<String> tokens = new ArrayList<>();
    private int position;

    private Arithmetic(Shell shell, String expression) {
        this.shell = shell;
        Matcher token = TOKEN_PATTERN.matcher(expression.strip());
        while (token.lookingAt()) {
            tokens.add(token.group(1));
            token.region(token.end(), expression.strip().length());
        }
        if (token.regionStart() < expression.strip().length()) {
            throw syntaxError();
        }
    }

    static long evaluate(Shell shell, String expression) {
        Arithmetic all = new Arithmetic(shell, expression);
        long value = all.parseBinary(0);
        if (all.position < all.tokens.size()) {
            throw syntaxError();
        }
        return value;
    }

    private static ShellParser.SyntaxException syntaxError() {
        return new ShellParser.SyntaxException("arithmetic syntax error");
    }

    private String peek() {
        return position < tokens.size() ? tokens.get(position) : "";
    }

    private long parseBinary(int level) {
        if (level == PRECEDENCE_LEVELS.size()) {
            return parseOperand();
        }
        long left = parseBinary(level + 1);
        while (PRECEDENCE_LEVELS.get(level).contains(peek())) {
            String operator = tokens.get(position++);
            left = applyOperator(left, operator, parseBinary(level + 1));
        }
        return left;
    }

    private static long applyOperator(long left, String operator, long right) {
        return switch (operator) {
            case "+" -> left + right;
            case "-" -> left - right;
            case "*" -> left * right;
            case "/", "%" -> {
                if (right == 0) {
                    throw new ShellParser.SyntaxException("divide by zero");
                }
                yield operator.equals("/") ? left / right : left % right;
            }
            case "==" -> left == right ? 1 : 0;
            case "!=" -> left != right ? 1 : 0;
            case "<" -> left < right ? 1 : 0;
            case ">" -> left > right ? 1 : 0;
            case "<=" -> left <= right ? 1 : 0;
            case ">=" -> left >= right ? 1 : 0;
            case "&&" -> left != 0 && right != 0 ? 1 : 0;
            default -> left != 0 || right != 0 ? 1 : 0;
        };
    }

    private long parseOperand() {
        String token = peek();
        position++;
        if (token.equals("(")) {
            long value = parseBinary(0);
            if (!peek().equals(")")) {
                throw syntaxError();
            }
            position++;
            return value;
        }
        if (token.equals("-")) {
            return -parseOperand();
        }
        if (token.matches("\\d{1,18}")) {
            return Long.parseLong(token);
        }
        if (!token.matches("\\$?[A-Za-z_]\\w*")) {
            throw syntaxError();
        }
        String value = shell.getVariable(token.replace("$", ""));
        return value.matches("-?\\d{1,18}") ? Long.parseLong(value) : 0;
    }
}
