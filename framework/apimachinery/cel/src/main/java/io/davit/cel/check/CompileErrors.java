package io.davit.cel.check;

import com.google.re2j.Pattern;
import dev.cel.common.CelIssue;
import dev.cel.common.CelSource;
import dev.cel.common.CelSourceLocation;
import dev.cel.common.ast.CelExpr;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Formats compile errors as cel-go does: sorted by position, each with a source snippet and a caret. */
final class CompileErrors {

    /** An error. Lines start at 1 and columns at 0; both are -1 if there is no position. */
    private record CompileError(int line, int column, String message) {}

    private static final int MAX_ERRORS = 100;
    private static final Set<String> OPERATOR_TOKENS = Set.of(
            "'=='", "'!='", "'in'", "'<'", "'<='", "'>='", "'>'", "'&&'", "'||'", "'['", "'.'", "'-'", "'?'", "'+'",
            "'*'", "'/'", "'%'");
    private static final int MAX_DEPTH = 240;
    private static final int MAX_LINE_LENGTH = 16384;
    private static final Pattern SYNTAX_ERROR_PATTERN = Pattern.compile(
            "^(mismatched input|extraneous input|missing |no viable alternative|token recognition error).*");
    private static final Pattern RESERVED_WORD_ERROR_PATTERN =
            Pattern.compile("no viable alternative at input '.(true|false|null)'");
    private static final Pattern TYPE_VARIABLE_PATTERN = Pattern.compile("%[a-zA-Z]+[0-9]+");
    private static final Pattern RECURSION_LIMIT_ERROR_PATTERN =
            Pattern.compile("Expression recursion limit exceeded. limit: ([0-9]+)");

    private final String expression;
    private final List<CompileError> errors = new ArrayList<>();

    CompileErrors(String expression) {
        this.expression = expression;
    }

    boolean isEmpty() {
        return errors.isEmpty();
    }

    void addParseErrors(Collection<CelIssue> issues) {
        for (CelIssue issue : issues) {
            String message = issue.getMessage().replace("%%", "%");
            if (RECURSION_LIMIT_ERROR_PATTERN.matcher(message).matches()) {
                // cel-go has different messages for the two depth limits
                String limit = RECURSION_LIMIT_ERROR_PATTERN
                        .matcher(message)
                        .replaceAll("expression recursion limit exceeded: $1");
                errors.add(new CompileError(-1, -1, isNestedTooDeeply() ? limit : "max recursion depth exceeded"));
                continue;
            }
            if (message.startsWith("For input string")) {
                message = "invalid " + literalTypeAt(issue.getSourceLocation()) + " literal";
            }
            if (message.startsWith("token recognition error")) {
                message = unescape(message, issue.getSourceLocation());
            }
            message = RESERVED_WORD_ERROR_PATTERN
                    .matcher(message)
                    .replaceAll("mismatched input '$1' expecting IDENTIFIER");
            if (message.startsWith("unsupported syntax '")) {
                message = message.replace("unsupported syntax", "unsupported syntax:");
            }
            message = rewriteExpectedTokens(message);
            if (SYNTAX_ERROR_PATTERN.matcher(message).find()) {
                message = "Syntax error: " + message;
            } else if (message.startsWith("The argument must be")) {
                message = "argument must be a simple name";
            } else if (message.startsWith("The iteration variable")) {
                message = "iteration variable overwrites accumulator variable";
            }
            add(issue.getSourceLocation(), message);
        }
    }

    /** If any operator could follow, cel-go lists only the tokens that could end the expression. */
    private static String rewriteExpectedTokens(String message) {
        int open = message.indexOf(" expecting {");
        if (!message.startsWith("mismatched input") || open < 0 || !message.endsWith("}")) {
            return message;
        }
        List<String> expected = new ArrayList<>(
                List.of(message.substring(open + 12, message.length() - 1).split(", (?=['<A-Z])", -1)));
        if (!expected.contains("'=='")) {
            return message;
        }
        expected.removeAll(OPERATOR_TOKENS);
        if (expected.contains("')'")) {
            expected.remove("','");
        }
        String left = String.join(", ", expected);
        return message.substring(0, open) + " expecting " + (expected.size() == 1 ? left : "{" + left + "}");
    }

    /** Returns whether the depth limit was exceeded by nested brackets rather than by a long chain. */
    private boolean isNestedTooDeeply() {
        int depth = 0;
        int maxDepth = 0;
        for (int i = 0; i < expression.length(); i++) {
            char c = expression.charAt(i);
            depth += c == '(' || c == '[' || c == '{' ? 1 : c == ')' || c == ']' || c == '}' ? -1 : 0;
            maxDepth = Math.max(maxDepth, depth);
        }
        return maxDepth >= MAX_DEPTH;
    }

    /** Returns the type of the number literal that starts at a location. */
    private String literalTypeAt(CelSourceLocation location) {
        String rest = sourceFrom(location);
        int end = 0;
        while (end < rest.length() && (Character.isLetterOrDigit(rest.charAt(end)) || rest.charAt(end) == '.')) {
            end++;
        }
        String number = rest.substring(0, end);
        if (number.endsWith("u") || number.endsWith("U")) {
            return "uint";
        }
        return !number.startsWith("0x") && (number.contains(".") || number.contains("e")) ? "double" : "int";
    }

    /** Unescapes line breaks and tabs, which ANTLR escapes in Java but not in Go. */
    private String unescape(String message, CelSourceLocation location) {
        int quote = message.indexOf('\'');
        String escaped = message.substring(quote + 1, message.length() - 1);
        String rest = sourceFrom(location);
        for (int end = 0; end <= rest.length() && end <= escaped.length(); end++) {
            String token = rest.substring(0, end);
            if (token.replace("\n", "\\n")
                    .replace("\t", "\\t")
                    .replace("\r", "\\r")
                    .equals(escaped)) {
                return message.substring(0, quote + 1) + token + "'";
            }
        }
        return message;
    }

    private String sourceFrom(CelSourceLocation location) {
        String[] lines = expression.split("\n", -1);
        int offset = 0;
        for (int i = 0; i < location.getLine() - 1 && i < lines.length; i++) {
            offset += lines[i].length() + 1;
        }
        return expression.substring(Math.min(offset + Math.max(0, location.getColumn()), expression.length()));
    }

    /** Sets the expression to which errors refer. */
    void setRoot(CelExpr root) {
        negativeLiteralIds = Expressions.negativeLiteralIds(root);
    }

    void addTypeErrors(Collection<CelIssue> issues, CelExpr root, CelSource source) {
        setRoot(root);
        Set<Long> suppressedIds = exprIdsInsideUnknownTypes(issues, root);
        for (CelIssue issue : issues) {
            String message = issue.getMessage();
            if (suppressedIds.contains(issue.getExprId())) {
                continue;
            }
            int candidates = message.indexOf(" (candidates: ");
            if (candidates > 0) {
                message = message.substring(0, candidates);
            }
            message = message.replace("google.protobuf.Timestamp", "timestamp")
                    .replace("google.protobuf.Duration", "duration")
                    .replace("*error*", "!error!");
            if (message.startsWith("found no matching")) {
                message = TYPE_VARIABLE_PATTERN.matcher(message).replaceAll("dyn");
            }
            if (message.startsWith("Message type resolution failure")) {
                int type = message.indexOf("for type '");
                message = "unexpected failed resolution of '"
                        + (type < 0 ? "" : message.substring(type + 10, message.indexOf('\'', type + 10))) + "'";
            }
            if (message.startsWith("found no matching overload for '_&&_'")
                    || message.startsWith("found no matching overload for '_||_'")) {
                addOperandErrors(issue, message, root, source);
            } else {
                add(issue, message);
            }
        }
    }

    /** Errors inside an object of an unknown type are suppressed. */
    private static Set<Long> exprIdsInsideUnknownTypes(Collection<CelIssue> issues, CelExpr root) {
        Set<Long> unknown = new HashSet<>();
        for (CelIssue issue : issues) {
            if (issue.getMessage().startsWith("undeclared reference")) {
                unknown.add(issue.getExprId());
            }
        }
        Set<Long> within = new HashSet<>();
        Expressions.visit(root, expr -> {
            if (expr.getKind() == CelExpr.ExprKind.Kind.STRUCT && unknown.contains(expr.id())) {
                expr.struct().entries().forEach(entry -> {
                    within.add(entry.id());
                    Expressions.visit(entry.value(), each -> within.add(each.id()));
                });
            }
        });
        return within;
    }

    /** Reports each operand of {@code &&} and {@code ||} separately. */
    private void addOperandErrors(CelIssue issue, String message, CelExpr root, CelSource source) {
        CelExpr call = findExpression(root, issue.getExprId());
        if (call == null) {
            add(issue.getSourceLocation(), message);
            return;
        }
        List<String> types = splitTypes(message.substring(message.indexOf("applied to '(") + 13, message.length() - 2));
        for (int i = 0; i < types.size() && i < call.call().args().size(); i++) {
            String type = types.get(i);
            if (!type.equals("bool") && !type.equals("dyn") && !type.equals("any") && !type.equals("!error!")) {
                add(source, call.call().args().get(i).id(), "expected type 'bool' but found '" + type + "'");
            }
        }
    }

    /** Adds an error at the position of an expression. */
    void add(CelSource source, long id, String message) {
        Integer offset = source.getPositionsMap().get(id);
        CelSourceLocation location = offset == null
                ? CelSourceLocation.NONE
                : source.getOffsetLocation(offset).orElse(CelSourceLocation.NONE);
        add(negativeLiteralIds.contains(id) ? locationOfMinusSign(location) : location, message);
    }

    /** Negative literals, whose position is that of their sign. */
    private Set<Long> negativeLiteralIds = Set.of();

    private void add(CelIssue issue, String message) {
        CelSourceLocation location = issue.getSourceLocation();
        add(negativeLiteralIds.contains(issue.getExprId()) ? locationOfMinusSign(location) : location, message);
    }

    private CelSourceLocation locationOfMinusSign(CelSourceLocation location) {
        String[] lines = expression.split("\n", -1);
        String line = location.getLine() < 1 || location.getLine() > lines.length ? "" : lines[location.getLine() - 1];
        int sign = line.lastIndexOf('-', location.getColumn());
        return sign < 0 ? location : CelSourceLocation.of(location.getLine(), sign);
    }

    private void add(CelSourceLocation location, String message) {
        errors.add(new CompileError(location.getLine(), location.getColumn(), message));
    }

    /** Splits a comma-separated list of types, ignoring commas within parentheses. */
    private static List<String> splitTypes(String list) {
        List<String> types = new ArrayList<>();
        int depth = 0;
        int start = 0;
        for (int i = 0; i < list.length(); i++) {
            char c = list.charAt(i);
            depth += c == '(' ? 1 : c == ')' ? -1 : 0;
            if (c == ',' && depth == 0) {
                types.add(list.substring(start, i).strip());
                start = i + 1;
            }
        }
        types.add(list.substring(start).strip());
        return types;
    }

    private static @Nullable CelExpr findExpression(CelExpr root, long id) {
        CelExpr[] found = new CelExpr[1];
        Expressions.visit(root, expr -> {
            if (expr.id() == id && expr.getKind() == CelExpr.ExprKind.Kind.CALL) {
                found[0] = expr;
            }
        });
        return found[0];
    }

    String render() {
        List<CompileError> sorted = new ArrayList<>(errors.subList(0, Math.min(MAX_ERRORS, errors.size())));
        sorted.sort(Comparator.comparingInt(CompileError::line).thenComparingInt(CompileError::column));
        String[] lines = expression.split("\n", -1);
        StringBuilder output = new StringBuilder();
        for (CompileError error : sorted) {
            output.append(output.isEmpty() ? "" : "\n");
            output.append("ERROR: <input>:")
                    .append(error.line())
                    .append(':')
                    .append(error.column() + 1)
                    .append(": ")
                    .append(error.message());
            if (error.line() >= 1 && error.line() <= lines.length) {
                appendSnippet(output, lines[error.line() - 1].replace('\t', ' '), error.column());
            }
        }
        if (errors.size() > MAX_ERRORS) {
            output.append('\n').append(errors.size() - MAX_ERRORS).append(" more errors were truncated");
        }
        return output.toString();
    }

    private static void appendSnippet(StringBuilder output, String line, int column) {
        if (line.length() > MAX_LINE_LENGTH) {
            return;
        }
        output.append("\n | ").append(line).append("\n | ");
        int[] characters = line.codePoints().toArray();
        for (int i = 0; i < column && i < characters.length; i++) {
            output.append(characters[i] > 0x7f ? '．' : '.');
        }
        output.append(column < characters.length && characters[column] > 0x7f ? '＾' : '^');
    }
}
