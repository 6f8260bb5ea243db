package io.davit.model.selector;

import io.davit.model.error.ApiException;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.selector.LabelSelectorLexer.Kind;
import io.davit.model.selector.LabelSelectorLexer.Token;
import io.davit.model.selector.Requirement.Operator;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** Parses the {@code labelSelector} parameter. Its errors say what was found and what was expected. */
final class LabelSelectorParser {

    private final List<Token> tokens;
    private int position;

    LabelSelectorParser(String selector) {
        this.tokens = LabelSelectorLexer.tokenize(selector);
    }

    List<Requirement> parse() {
        List<Requirement> all = new ArrayList<>();
        if (peek() == Kind.END) {
            return all;
        }
        if (!isAtRequirementStart()) {
            throw syntaxError("found '" + next().text() + "', expected: !, identifier, or 'end of string'");
        }
        while (true) {
            all.add(parseRequirement());
            Token token = next();
            if (token.kind() == Kind.END) {
                return all;
            }
            if (token.kind() != Kind.COMMA) {
                throw syntaxError("found '" + token.text() + "', expected: ',' or 'end of string'");
            }
            if (!isAtRequirementStart()) {
                throw syntaxError("found '" + next().text() + "', expected: identifier after ','");
            }
        }
    }

    private Requirement parseRequirement() {
        try {
            return doParseRequirement();
        } catch (ApiException e) {
            throw syntaxError("unable to parse requirement: " + e.message());
        }
    }

    private Requirement doParseRequirement() {
        boolean not = peek() == Kind.NOT;
        if (not) {
            next();
        }
        Kind kind = peek();
        Token key = next();
        if (kind != Kind.IDENTIFIER) {
            throw syntaxError("found '" + key.text() + "', expected: identifier");
        }
        FieldErrors errors = new FieldErrors();
        RequirementValidator.validateKey(key.text(), FieldPath.root(), errors);
        if (!errors.isEmpty()) {
            throw syntaxError(RequirementValidator.formatCauses(errors.causes()));
        }
        if (not) {
            return LabelSelector.validatedRequirement(key.text(), Operator.DOES_NOT_EXIST, List.of());
        }
        if (peek() == Kind.END || peek() == Kind.COMMA) {
            return LabelSelector.validatedRequirement(key.text(), Operator.EXISTS, List.of());
        }
        Operator operator = parseOperator();
        boolean isSet = operator == Operator.IN || operator == Operator.NOT_IN;
        return LabelSelector.validatedRequirement(
                key.text(), operator, isSet ? parseValueSet() : List.of(parseValue()));
    }

    private Operator parseOperator() {
        Token token = next();
        return switch (token.kind()) {
            case IN -> Operator.IN;
            case NOT_IN -> Operator.NOT_IN;
            case EQUALS -> Operator.EQUALS;
            case DOUBLE_EQUALS -> Operator.DOUBLE_EQUALS;
            case NOT_EQUALS -> Operator.NOT_EQUALS;
            case GREATER -> Operator.GREATER;
            case LESS -> Operator.LESS;
            case IDENTIFIER, NOT, OPEN_PAREN, CLOSE_PAREN, COMMA, END ->
                throw syntaxError("found '" + token.text() + "', expected: in, notin, =, ==, !=, gt, lt");
        };
    }

    /** Reads a value. A missing value is the empty string. */
    private String parseValue() {
        if (peek() == Kind.END || peek() == Kind.COMMA) {
            return "";
        }
        Kind kind = peek();
        Token token = next();
        if (kind != Kind.IDENTIFIER) {
            throw syntaxError("found '" + token.text() + "', expected: identifier");
        }
        return token.text();
    }

    private List<String> parseValueSet() {
        Token open = next();
        if (open.kind() != Kind.OPEN_PAREN) {
            throw syntaxError("found '" + open.text() + "' expected: '('");
        }
        if (peek() == Kind.CLOSE_PAREN) {
            next();
            return List.of("");
        }
        if (peek() != Kind.IDENTIFIER && peek() != Kind.COMMA) {
            throw syntaxError("found '" + next().text() + "', expected: ',', ')' or identifier");
        }
        SortedSet<String> values = new TreeSet<>();
        parseValues(values);
        next();
        return List.copyOf(values);
    }

    /** Reads values up to the closing bracket, which is not consumed. Two commas in a row enclose an empty value. */
    private void parseValues(SortedSet<String> values) {
        while (true) {
            Kind kind = peek();
            Token token = next();
            if (kind == Kind.IDENTIFIER) {
                values.add(token.text());
                if (peek() == Kind.CLOSE_PAREN) {
                    return;
                }
                if (peek() != Kind.COMMA) {
                    throw syntaxError("found '" + next().text() + "', expected: ',' or ')'");
                }
            } else if (kind == Kind.COMMA) {
                if (values.isEmpty()) {
                    values.add("");
                }
                if (peek() == Kind.CLOSE_PAREN) {
                    values.add("");
                    return;
                }
                if (peek() == Kind.COMMA) {
                    next();
                    values.add("");
                }
            } else {
                throw syntaxError("found '" + token.text() + "', expected: ',', or identifier");
            }
        }
    }

    private boolean isAtRequirementStart() {
        return peek() == Kind.IDENTIFIER || peek() == Kind.NOT;
    }

    /**
     * Returns the kind of the next token where an identifier is expected, so that {@code in} and {@code notin} count as
     * identifiers.
     */
    private Kind peek() {
        Kind kind = tokens.get(position).kind();
        return kind == Kind.IN || kind == Kind.NOT_IN ? Kind.IDENTIFIER : kind;
    }

    private Token next() {
        Token token = tokens.get(position);
        if (token.kind() != Kind.END) {
            position++;
        }
        return token;
    }

    private static ApiException syntaxError(String message) {
        return ApiException.badRequest(message);
    }
}
