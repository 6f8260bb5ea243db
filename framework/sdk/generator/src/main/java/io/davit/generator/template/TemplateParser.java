package io.davit.generator.template;

import io.davit.generator.template.Syntax.Action;
import io.davit.generator.template.Syntax.Block;
import io.davit.generator.template.Syntax.Field;
import io.davit.generator.template.Syntax.Function;
import io.davit.generator.template.Syntax.Literal;
import io.davit.generator.template.Syntax.Node;
import io.davit.generator.template.Syntax.Operand;
import io.davit.generator.template.Syntax.Pipeline;
import io.davit.generator.template.Syntax.Text;
import io.davit.generator.template.Syntax.Variable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the text of a Go template. */
final class TemplateParser {

    private static final Pattern LEFT_DELIMITER_PATTERN =
            Pattern.compile("\\{\\{(-\\s+)?(/\\*.*?\\*/)?", Pattern.DOTALL);
    private static final Pattern RIGHT_DELIMITER_PATTERN = Pattern.compile("\\s+-}}\\s*|\\s*}}");
    private static final Pattern ESCAPE_PATTERN = Pattern.compile("\\\\(x\\p{XDigit}{2}|[u]\\p{XDigit}{4}|[0-7]{3}|.)");
    private static final Pattern TOKEN_PATTERN =
            Pattern.compile("\\s*(\"(?:[^\"\\\\]|\\\\.)*+\"|`[^`]*`|:=|[=|(,]|\\)[.\\w]*|-?[$.\\w]+)");

    private final String source;
    private final Map<String, List<Node>> namedTemplates;
    private final Deque<String> tokens = new ArrayDeque<>();
    private int position;

    private TemplateParser(String source, Map<String, List<Node>> namedTemplates) {
        this.source = source;
        this.namedTemplates = namedTemplates;
    }

    /** @param namedTemplates receives the named templates */
    static List<Node> parse(String source, Map<String, List<Node>> namedTemplates) {
        TemplateParser parser = new TemplateParser(source, namedTemplates);
        List<Node> nodes = parser.parseNodes();
        if (!parser.tokens.isEmpty()) {
            throw parser.syntaxError("unexpected " + parser.tokens.getFirst());
        }
        return nodes;
    }

    /** Parses up to the end of the text, or an {@code end} or {@code else}, which stays in the tokens. */
    private List<Node> parseNodes() {
        List<Node> nodes = new ArrayList<>();
        while (advanceToNextAction(nodes)) {
            switch (tokens.isEmpty() ? "" : tokens.getFirst()) {
                case "" -> {} // a comment
                case "end", "else" -> {
                    return nodes;
                }
                case "if", "with", "range" -> nodes.add(parseBlock());
                case "define" -> parseDefine();
                default -> nodes.add(new Action(parseAction()));
            }
        }
        return nodes;
    }

    /** Adds the text before the next action, and reads that action's tokens. Returns false if there is none. */
    private boolean advanceToNextAction(List<Node> nodes) {
        Matcher open = LEFT_DELIMITER_PATTERN.matcher(source);
        if (!open.find(position)) {
            nodes.add(new Text(source.substring(position)));
            position = source.length();
            return false;
        }
        String text = source.substring(position, open.start());
        nodes.add(new Text(open.group(1) == null ? text : text.stripTrailing()));
        position = open.end();
        Matcher close = RIGHT_DELIMITER_PATTERN.matcher(source);
        Matcher token = TOKEN_PATTERN.matcher(source);
        while (!close.region(position, source.length()).lookingAt()) {
            if (!token.region(position, source.length()).lookingAt()) {
                throw syntaxError("invalid or unclosed action");
            }
            tokens.add(token.group(1));
            position = token.end();
        }
        position = close.end();
        return true;
    }

    private void parseDefine() {
        tokens.removeFirst();
        if (tokens.size() != 1 || !(parseOperand() instanceof Literal(String name))) {
            throw syntaxError("define needs a name");
        }
        namedTemplates.put(name, parseNodes());
        expect("end");
    }

    private Block parseBlock() {
        String keyword = tokens.removeFirst();
        Pipeline pipeline = parseAction();
        List<Node> body = parseNodes();
        List<Node> elseBody = List.of();
        if (accept("else")) {
            if (!tokens.isEmpty()) {
                return new Block(keyword, pipeline, body, List.of(parseBlock()));
            }
            elseBody = parseNodes();
        }
        expect("end");
        return new Block(keyword, pipeline, body, elseBody);
    }

    private Pipeline parseAction() {
        List<String> variables = new ArrayList<>();
        boolean declares = tokens.contains(":=");
        if (declares || tokens.contains("=")) {
            do {
                variables.add(tokens.removeFirst());
            } while (accept(","));
            expect(declares ? ":=" : "=");
        }
        Pipeline pipeline = new Pipeline(variables, declares, parseCommands());
        if (!tokens.isEmpty()) {
            throw syntaxError("unexpected " + tokens.getFirst());
        }
        return pipeline;
    }

    private List<List<Operand>> parseCommands() {
        List<List<Operand>> commands = new ArrayList<>();
        do {
            List<Operand> command = new ArrayList<>();
            while (!tokens.isEmpty()
                    && !tokens.getFirst().equals("|")
                    && !tokens.getFirst().startsWith(")")) {
                command.add(parseOperand());
            }
            if (command.isEmpty()) {
                throw syntaxError("missing value");
            }
            commands.add(command);
        } while (accept("|"));
        return commands;
    }

    private Operand parseOperand() {
        String token = tokens.removeFirst();
        return switch (token.charAt(0)) {
            case '"' -> new Literal(unescape(token.substring(1, token.length() - 1)));
            case '`' -> new Literal(token.substring(1, token.length() - 1));
            case '.' -> parseFields(new Variable("."), token);
            case '$' -> parseFields(new Variable(token.split("\\.", 2)[0]), token);
            case '(' -> {
                Pipeline inner = new Pipeline(List.of(), false, parseCommands());
                if (tokens.isEmpty()) {
                    throw syntaxError("unclosed parenthesis");
                }
                yield parseFields(inner, tokens.removeFirst());
            }
            default -> parseWord(token);
        };
    }

    private static String unescape(String text) {
        return ESCAPE_PATTERN.matcher(text).replaceAll(match -> Matcher.quoteReplacement(decodeEscape(match.group())));
    }

    /** Java's escape sequences are those of Go, except for the hexadecimal ones. */
    private static String decodeEscape(String escape) {
        return escape.length() > 2 && Character.isLetter(escape.charAt(1))
                ? Character.toString(Integer.parseInt(escape.substring(2), 16))
                : escape.translateEscapes();
    }

    private static Operand parseWord(String token) {
        if (token.matches("-?(0|[1-9]\\d{0,17})")) {
            return new Literal(Long.parseLong(token));
        }
        return switch (token) {
            case "true", "false" -> new Literal(Boolean.parseBoolean(token));
            case "nil" -> new Literal(null);
            case "template" -> new Function("include");
            default -> new Function(token);
        };
    }

    /** Applies the fields that follow the token's first dot. */
    private static Operand parseFields(Operand owner, String token) {
        Operand term = owner;
        String[] names = token.split("\\.");
        for (int index = 1; index < names.length; index++) {
            term = new Field(term, names[index]);
        }
        return term;
    }

    private boolean accept(String token) {
        return token.equals(tokens.peekFirst()) && tokens.remove(token);
    }

    private void expect(String token) {
        if (!accept(token)) {
            throw syntaxError("missing " + token);
        }
    }

    private TemplateException syntaxError(String message) {
        return new TemplateException(
                "line %d: %s".formatted(source.substring(0, position).lines().count(), message));
    }
}
