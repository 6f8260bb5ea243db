package io.davit.model.selector;

import java.util.ArrayList;
import java.util.List;

/** Splits a label selector into tokens. */
final class LabelSelectorLexer {

    private static final String SPECIAL_SYMBOLS = "=!(),><";

    enum Kind {
        IDENTIFIER,
        IN,
        NOT_IN,
        NOT,
        EQUALS,
        DOUBLE_EQUALS,
        NOT_EQUALS,
        GREATER,
        LESS,
        OPEN_PAREN,
        CLOSE_PAREN,
        COMMA,
        END
    }

    record Token(Kind kind, String text) {}

    private final String text;
    private int position;

    private LabelSelectorLexer(String text) {
        this.text = text;
    }

    /** Returns the tokens, ending with {@link Kind#END}. */
    static List<Token> tokenize(String text) {
        LabelSelectorLexer lexer = new LabelSelectorLexer(text);
        List<Token> all = new ArrayList<>();
        Token token;
        do {
            token = lexer.next();
            all.add(token);
        } while (token.kind() != Kind.END);
        return all;
    }

    private Token next() {
        while (position < text.length() && isWhitespace(text.charAt(position))) {
            position++;
        }
        if (position == text.length()) {
            return new Token(Kind.END, "");
        }
        return SPECIAL_SYMBOLS.indexOf(text.charAt(position)) >= 0 ? scanSymbol() : scanIdentifier();
    }

    private Token scanSymbol() {
        if (text.startsWith("==", position)) {
            return scanSymbol(Kind.DOUBLE_EQUALS, 2);
        }
        if (text.startsWith("!=", position)) {
            return scanSymbol(Kind.NOT_EQUALS, 2);
        }
        return switch (text.charAt(position)) {
            case '=' -> scanSymbol(Kind.EQUALS, 1);
            case '!' -> scanSymbol(Kind.NOT, 1);
            case '(' -> scanSymbol(Kind.OPEN_PAREN, 1);
            case ')' -> scanSymbol(Kind.CLOSE_PAREN, 1);
            case ',' -> scanSymbol(Kind.COMMA, 1);
            case '>' -> scanSymbol(Kind.GREATER, 1);
            default -> scanSymbol(Kind.LESS, 1);
        };
    }

    private Token scanSymbol(Kind kind, int length) {
        position += length;
        return new Token(kind, text.substring(position - length, position));
    }

    private Token scanIdentifier() {
        int start = position;
        while (position < text.length()
                && !isWhitespace(text.charAt(position))
                && SPECIAL_SYMBOLS.indexOf(text.charAt(position)) < 0) {
            position++;
        }
        String word = text.substring(start, position);
        return switch (word) {
            case "in" -> new Token(Kind.IN, word);
            case "notin" -> new Token(Kind.NOT_IN, word);
            default -> new Token(Kind.IDENTIFIER, word);
        };
    }

    private static boolean isWhitespace(char c) {
        return c == ' ' || c == '\t' || c == '\r' || c == '\n';
    }
}
