package io.davit.builtin.rules;

import io.davit.model.json.Json;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** Validates JSON that is embedded in strings, with the error messages of Go's {@code encoding/json}. */
public final class GoJson {

    private GoJson() {}

    /** Returns the reason why the string is not a JSON object; empty if it is one. */
    public static String objectProblem(String text) {
        String syntax = new Scanner(text).findError();
        if (!syntax.isEmpty()) {
            return syntax;
        }
        try {
            JsonNode node = Json.mapper().readTree(text);
            if (node.isObject() || node.isNull()) {
                return "";
            }
            return "json: cannot unmarshal " + jsonTypeName(node) + " into Go value of type map[string]interface {}";
        } catch (JacksonException e) {
            return "invalid JSON: " + e.getOriginalMessage();
        }
    }

    private static String jsonTypeName(JsonNode node) {
        return switch (node.getNodeType()) {
            case ARRAY -> "array";
            case STRING -> "string";
            case NUMBER -> "number";
            case BOOLEAN -> "bool";
            default -> "object";
        };
    }

    /** Finds the first JSON syntax error. */
    private static final class Scanner {

        private static final String UNEXPECTED_END = "unexpected end of JSON input";

        private final String text;
        private int position;

        Scanner(String text) {
            this.text = text;
        }

        String findError() {
            String problem = scanValue(0);
            if (problem.isEmpty()) {
                skipWhitespace();
                problem = position < text.length() ? invalidCharacter("after top-level value") : "";
            }
            return problem;
        }

        private String scanValue(int depth) {
            skipWhitespace();
            if (position >= text.length()) {
                return UNEXPECTED_END;
            }
            if (depth > Json.MAX_DEPTH) {
                return "exceeded max depth";
            }
            char c = text.charAt(position);
            return switch (c) {
                case '{' -> scanObject(depth);
                case '[' -> scanArray(depth);
                case '"' -> scanString();
                case 't' -> scanLiteral("true");
                case 'f' -> scanLiteral("false");
                case 'n' -> scanLiteral("null");
                default ->
                    c == '-' || Character.isDigit(c)
                            ? scanNumber()
                            : invalidCharacter("looking for beginning of value");
            };
        }

        private String scanObject(int depth) {
            position++;
            skipWhitespace();
            if (consume('}')) {
                return "";
            }
            while (true) {
                skipWhitespace();
                if (position >= text.length()) {
                    return UNEXPECTED_END;
                }
                if (text.charAt(position) != '"') {
                    return invalidCharacter("looking for beginning of object key string");
                }
                String problem = scanString();
                if (!problem.isEmpty()) {
                    return problem;
                }
                skipWhitespace();
                if (!consume(':')) {
                    return syntaxError("after object key");
                }
                problem = scanValue(depth + 1);
                if (!problem.isEmpty()) {
                    return problem;
                }
                skipWhitespace();
                if (consume('}')) {
                    return "";
                }
                if (!consume(',')) {
                    return syntaxError("after object key:value pair");
                }
            }
        }

        private String scanArray(int depth) {
            position++;
            skipWhitespace();
            if (consume(']')) {
                return "";
            }
            while (true) {
                String problem = scanValue(depth + 1);
                if (!problem.isEmpty()) {
                    return problem;
                }
                skipWhitespace();
                if (consume(']')) {
                    return "";
                }
                if (!consume(',')) {
                    return syntaxError("after array element");
                }
            }
        }

        private String scanString() {
            position++;
            while (position < text.length()) {
                char c = text.charAt(position);
                if (c == '"') {
                    position++;
                    return "";
                }
                if (c < ' ') {
                    return invalidCharacter("in string literal");
                }
                if (c == '\\') {
                    position++;
                    if (position < text.length() && "\"\\/bfnrtu".indexOf(text.charAt(position)) < 0) {
                        return invalidCharacter("in string escape code");
                    }
                }
                position++;
            }
            return UNEXPECTED_END;
        }

        private String scanLiteral(String word) {
            for (int i = 0; i < word.length(); i++, position++) {
                if (position >= text.length()) {
                    return UNEXPECTED_END;
                }
                if (text.charAt(position) != word.charAt(i)) {
                    return invalidCharacter("in literal " + word + " (expecting '" + word.charAt(i) + "')");
                }
            }
            return "";
        }

        private String scanNumber() {
            consume('-');
            if (position >= text.length()) {
                return UNEXPECTED_END;
            }
            if (!Character.isDigit(text.charAt(position))) {
                return invalidCharacter("in numeric literal");
            }
            if (!consume('0')) {
                skipDigits();
            }
            if (consume('.')) {
                if (position >= text.length()) {
                    return UNEXPECTED_END;
                }
                if (!Character.isDigit(text.charAt(position))) {
                    return invalidCharacter("after decimal point in numeric literal");
                }
                skipDigits();
            }
            if (consume('e') || consume('E')) {
                if (!consume('+')) {
                    consume('-');
                }
                if (position >= text.length()) {
                    return UNEXPECTED_END;
                }
                if (!Character.isDigit(text.charAt(position))) {
                    return invalidCharacter("in exponent of numeric literal");
                }
                skipDigits();
            }
            return "";
        }

        private void skipDigits() {
            while (position < text.length() && Character.isDigit(text.charAt(position))) {
                position++;
            }
        }

        private void skipWhitespace() {
            while (position < text.length() && " \t\r\n".indexOf(text.charAt(position)) >= 0) {
                position++;
            }
        }

        private boolean consume(char c) {
            boolean exists = position < text.length() && text.charAt(position) == c;
            if (exists) {
                position++;
            }
            return exists;
        }

        private String syntaxError(String location) {
            return position >= text.length() ? UNEXPECTED_END : invalidCharacter(location);
        }

        private String invalidCharacter(String location) {
            char c = text.charAt(position);
            String quoted =
                    c == '\'' ? "'\\''" : c == '"' ? "'\"'" : c < ' ' ? "'\\x%02x'".formatted((int) c) : "'" + c + "'";
            return "invalid character " + quoted + " " + location;
        }
    }
}
