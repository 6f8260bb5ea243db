package io.davit.model.selector;

import io.davit.model.error.ApiException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * An immutable field selector, such as {@code metadata.name=x,spec.nodeName!=y}. All terms must match. Each kind
 * defines its selectable fields.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/overview/working-with-objects/field-selectors/">Field selectors</a>
 */
public final class FieldSelector {

    /** An equality or inequality term. */
    public record Term(String field, boolean equal, String value) {

        public boolean matches(String actual) {
            return actual.equals(value) == equal;
        }

        /** Returns whether this is a bare {@code =} or {@code !=}, which Kubernetes ignores. */
        private boolean isEmpty() {
            return field.isEmpty() && value.isEmpty();
        }

        @Override
        public String toString() {
            return field + (equal ? "=" : "!=") + escape(value);
        }
    }

    private static final FieldSelector EVERYTHING = new FieldSelector(List.of());

    private final List<Term> terms;

    private FieldSelector(List<Term> terms) {
        this.terms = terms;
    }

    /** Matches all objects. */
    public static FieldSelector everything() {
        return EVERYTHING;
    }

    public static FieldSelector of(List<Term> terms) {
        return terms.isEmpty() ? EVERYTHING : new FieldSelector(List.copyOf(terms));
    }

    /**
     * Parses the {@code fieldSelector} parameter. Backslashes escape commas, equals signs and backslashes.
     *
     * @throws ApiException 400 if the syntax is invalid
     */
    public static FieldSelector parse(String text) {
        // Sorted as in Kubernetes, which determines which of two errors is reported.
        List<String> parts = new ArrayList<>(splitTerms(text));
        parts.sort(null);
        List<Term> terms = new ArrayList<>();
        for (String part : parts) {
            if (!part.isEmpty()) {
                Term term = parseTerm(part, text);
                if (!term.isEmpty()) {
                    terms.add(term);
                }
            }
        }
        return of(terms);
    }

    /** Returns whether all terms match. {@code value} returns a field's value, or an empty string if it is absent. */
    public boolean matches(UnaryOperator<String> value) {
        for (Term term : terms) {
            if (!term.matches(value.apply(term.field()))) {
                return false;
            }
        }
        return true;
    }

    public boolean isEverything() {
        return terms.isEmpty();
    }

    public List<Term> terms() {
        return terms;
    }

    /** Returns the canonical form. */
    @Override
    public String toString() {
        return String.join(",", terms.stream().map(Term::toString).toList());
    }

    private static List<String> splitTerms(String text) {
        List<String> all = new ArrayList<>();
        int start = 0;
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) == '\\') {
                i++;
            } else if (text.charAt(i) == ',') {
                all.add(text.substring(start, i));
                start = i + 1;
            }
        }
        all.add(text.substring(start));
        return all;
    }

    private static Term parseTerm(String part, String selector) {
        for (int i = 0; i < part.length(); i++) {
            for (String operator : List.of("!=", "==", "=")) {
                if (part.startsWith(operator, i)) {
                    String value = unescape(part.substring(i + operator.length()));
                    return new Term(part.substring(0, i), !operator.equals("!="), value);
                }
            }
        }
        throw ApiException.badRequest("invalid selector: '" + selector + "'; can't understand '" + part + "'");
    }

    private static String unescape(String text) {
        if (text.chars().noneMatch(c -> c == '\\' || c == ',' || c == '=')) {
            return text;
        }
        StringBuilder plain = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '\\') {
                i++;
                plain.append(escapedChar(text, i));
            } else if (c == ',' || c == '=') {
                throw ApiException.badRequest("invalid field selector: unescaped character in value: " + (int) c);
            } else {
                plain.append(c);
            }
        }
        return plain.toString();
    }

    private static char escapedChar(String text, int at) {
        if (at < text.length() && "\\,=".indexOf(text.charAt(at)) >= 0) {
            return text.charAt(at);
        }
        String sequence = "\\" + (at < text.length() ? Character.toString(text.codePointAt(at)) : "");
        throw ApiException.badRequest("invalid field selector: invalid escape sequence: " + sequence);
    }

    private static String escape(String value) {
        return value.replace("\\", "\\\\").replace(",", "\\,").replace("=", "\\=");
    }
}
