package io.davit.builtin.rules;

import io.davit.model.json.Json;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** Validates JSON that is embedded in strings, with the error messages of Go's {@code encoding/json}. */
public final class GoJson {

    private GoJson() {}

    /** Returns the reason why the string is not a JSON object; empty if it is one. */
    public static String objectProblem(String text) {
        String syntax = new Scanner(text).problem();
        if (!syntax.isEmpty()) {
            return syntax;
        }
        try {
            JsonNode node = Json.mapper().readTree(text);
            if (node.isObject() || node.isNull()) {
                return "";
            }
            return "json: cannot unmarshal " + kind(node) + " into Go value of type map[string]interface {}";
        } catch (JacksonException e) {
            return "invalid JSON: " + e.getOriginalMessage();
        }
    }

    private static String kind(JsonNode node) {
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

        private static final String END = "unexpected end of JSON input";

        private final String text;
        private int at;

        Scanner(String text) {
            this.text = text;
        }

        String problem() {
            String problem = value(0);
            if (problem.isEmpty()) {
                blanks();
                problem = at < text.length() ? bad("after top-level value") : "";
            }
            return problem;
        }

        private String value(int depth) {
            blanks();
            if (at >= text.length()) {
                return END;
            }
            if (depth > Json.MAX_DEPTH) {
                return "exceeded max depth";
            }
            char c = text.charAt(at);
            return switch (c) {
                case '{' -> object(depth);
                case '[' -> array(depth);
                case '"' -> string();
                case 't' -> literal("true");
                case 'f' -> literal("false");
                case 'n' -> literal("null");
                default -> c == '-' || Character.isDigit(c) ? number() : bad("looking for beginning of value");
            };
        }

        private String object(int depth) {
            at++;
            blanks();
            if (consume('}')) {
                return "";
            }
            while (true) {
                blanks();
                if (at >= text.length()) {
                    return END;
                }
                if (text.charAt(at) != '"') {
                    return bad("looking for beginning of object key string");
                }
                String problem = string();
                if (!problem.isEmpty()) {
                    return problem;
                }
                blanks();
                if (!consume(':')) {
                    return endOr("after object key");
                }
                problem = value(depth + 1);
                if (!problem.isEmpty()) {
                    return problem;
                }
                blanks();
                if (consume('}')) {
                    return "";
                }
                if (!consume(',')) {
                    return endOr("after object key:value pair");
                }
            }
        }

        private String array(int depth) {
            at++;
            blanks();
            if (consume(']')) {
                return "";
            }
            while (true) {
                String problem = value(depth + 1);
                if (!problem.isEmpty()) {
                    return problem;
                }
                blanks();
                if (consume(']')) {
                    return "";
                }
                if (!consume(',')) {
                    return endOr("after array element");
                }
            }
        }

        private String string() {
            at++;
            while (at < text.length()) {
                char c = text.charAt(at);
                if (c == '"') {
                    at++;
                    return "";
                }
                if (c < ' ') {
                    return bad("in string literal");
                }
                if (c == '\\') {
                    at++;
                    if (at < text.length() && "\"\\/bfnrtu".indexOf(text.charAt(at)) < 0) {
                        return bad("in string escape code");
                    }
                }
                at++;
            }
            return END;
        }

        private String literal(String word) {
            for (int i = 0; i < word.length(); i++, at++) {
                if (at >= text.length()) {
                    return END;
                }
                if (text.charAt(at) != word.charAt(i)) {
                    return bad("in literal " + word + " (expecting '" + word.charAt(i) + "')");
                }
            }
            return "";
        }

        private String number() {
            consume('-');
            if (at >= text.length()) {
                return END;
            }
            if (!Character.isDigit(text.charAt(at))) {
                return bad("in numeric literal");
            }
            if (!consume('0')) {
                digits();
            }
            if (consume('.')) {
                if (at >= text.length()) {
                    return END;
                }
                if (!Character.isDigit(text.charAt(at))) {
                    return bad("after decimal point in numeric literal");
                }
                digits();
            }
            if (consume('e') || consume('E')) {
                if (!consume('+')) {
                    consume('-');
                }
                if (at >= text.length()) {
                    return END;
                }
                if (!Character.isDigit(text.charAt(at))) {
                    return bad("in exponent of numeric literal");
                }
                digits();
            }
            return "";
        }

        private void digits() {
            while (at < text.length() && Character.isDigit(text.charAt(at))) {
                at++;
            }
        }

        private void blanks() {
            while (at < text.length() && " \t\r\n".indexOf(text.charAt(at)) >= 0) {
                at++;
            }
        }

        private boolean consume(char c) {
            boolean exists = at < text.length() && text.charAt(at) == c;
            if (exists) {
                at++;
            }
            return exists;
        }

        private String endOr(String location) {
            return at >= text.length() ? END : bad(location);
        }

        private String bad(String location) {
            char c = text.charAt(at);
            String quoted =
                    c == '\'' ? "'\\''" : c == '"' ? "'\"'" : c < ' ' ? "'\\x%02x'".formatted((int) c) : "'" + c + "'";
            return "invalid character " + quoted + " " + location;
        }
    }
}
