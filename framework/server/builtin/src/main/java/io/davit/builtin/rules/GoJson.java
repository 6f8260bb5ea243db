package io.davit.builtin.rules;

import io.davit.model.json.Json;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** Validates JSON that is embedded in strings, with the error messages of Go's {@code encoding/json}. */
public final class GoJson {

    private GoJson() {}

    /** Returns the reason why the string is not a JSON object; empty if it is one. */
    public static String findJsonObjectError(String json) {
        String syntax = new Scanner(json).findError();
        if (!syntax.isEmpty()) {
            return syntax;
        }
        try {
            JsonNode node = Json.mapper().readTree(json);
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

        private static final String UNEXPECTED_END_MESSAGE = "unexpected end of JSON input";

        private final String json;
        private int position;

        Scanner(String json) {
            this.json = json;
        }

        String findError() {
            String problem = scanValue(0);
            if (problem.isEmpty()) {
                skipWhitespace();
                problem = position < json.length() ? invalidCharacterError("after top-level value") : "";
            }
            return problem;
        }

        private String scanValue(int depth) {
            skipWhitespace();
            if (position >= json.length()) {
                return UNEXPECTED_END_MESSAGE;
            }
            if (depth > Json.MAX_DEPTH) {
                return "exceeded max depth";
            }
            char c = json.charAt(position);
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
                            : invalidCharacterError("looking for beginning of value");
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
                if (position >= json.length()) {
                    return UNEXPECTED_END_MESSAGE;
                }
                if (json.charAt(position) != '"') {
                    return invalidCharacterError("looking for beginning of object key string");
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
            while (position < json.length()) {
                char c = json.charAt(position);
                if (c == '"') {
                    position++;
                    return "";
                }
                if (c < ' ') {
                    return invalidCharacterError("in string literal");
                }
                if (c == '\\') {
                    position++;
                    if (position < json.length() && "\"\\/bfnrtu".indexOf(json.charAt(position)) < 0) {
                        return invalidCharacterError("in string escape code");
                    }
                }
                position++;
            }
            return UNEXPECTED_END_MESSAGE;
        }

        private String scanLiteral(String word) {
            for (int i = 0; i < word.length(); i++, position++) {
                if (position >= json.length()) {
                    return UNEXPECTED_END_MESSAGE;
                }
                if (json.charAt(position) != word.charAt(i)) {
                    return invalidCharacterError("in literal " + word + " (expecting '" + word.charAt(i) + "')");
                }
            }
            return "";
        }

        private String scanNumber() {
            consume('-');
            if (position >= json.length()) {
                return UNEXPECTED_END_MESSAGE;
            }
            if (!Character.isDigit(json.charAt(position))) {
                return invalidCharacterError("in numeric literal");
            }
            if (!consume('0')) {
                skipDigits();
            }
            if (consume('.')) {
                if (position >= json.length()) {
                    return UNEXPECTED_END_MESSAGE;
                }
                if (!Character.isDigit(json.charAt(position))) {
                    return invalidCharacterError("after decimal point in numeric literal");
                }
                skipDigits();
            }
            if (consume('e') || consume('E')) {
                if (!consume('+')) {
                    consume('-');
                }
                if (position >= json.length()) {
                    return UNEXPECTED_END_MESSAGE;
                }
                if (!Character.isDigit(json.charAt(position))) {
                    return invalidCharacterError("in exponent of numeric literal");
                }
                skipDigits();
            }
            return "";
        }

        private void skipDigits() {
            while (position < json.length() && Character.isDigit(json.charAt(position))) {
                position++;
            }
        }

        private void skipWhitespace() {
            while (position < json.length() && " \t\r\n".indexOf(json.charAt(position)) >= 0) {
                position++;
            }
        }

        private boolean consume(char c) {
            boolean exists = position < json.length() && json.charAt(position) == c;
            if (exists) {
                position++;
            }
            return exists;
        }

        private String syntaxError(String location) {
            return position >= json.length() ? UNEXPECTED_END_MESSAGE : invalidCharacterError(location);
        }

        private String invalidCharacterError(String location) {
            char c = json.charAt(position);
            String quoted =
                    c == '\'' ? "'\\''" : c == '"' ? "'\"'" : c < ' ' ? "'\\x%02x'".formatted((int) c) : "'" + c + "'";
            return "invalid character " + quoted + " " + location;
        }
    }
}
