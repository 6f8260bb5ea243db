package io.davit.apiserver.negotiation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One clause of an {@code Accept} header (RFC 9110, 12.5.1).
 *
 * <p>Malformed clauses are ignored, as are parameters that are not {@code name=value}.
 */
record AcceptClause(String type, String subtype, double quality, Map<String, String> parameters) {

    private static final int INSERTION_SORT_THRESHOLD = 12;

    private static final Comparator<AcceptClause> PREFERENCE_ORDER = Comparator.comparingDouble(
                    (AcceptClause clause) -> -clause.quality)
            .thenComparing((AcceptClause clause) -> clause.type.equals("*"))
            .thenComparing((AcceptClause clause) -> clause.subtype.equals("*"));

    /** Parses a header into its clauses, most preferred first. */
    static List<AcceptClause> parse(String header) {
        List<AcceptClause> clauses = new ArrayList<>();
        for (String part : header.split(",")) {
            parseClause(part.strip(), clauses);
        }
        sort(clauses);
        return clauses;
    }

    boolean matches(Encoding encoding) {
        return type.equals("*") && subtype.equals("*")
                || type.equals(encoding.type()) && (subtype.equals("*") || subtype.equals(encoding.subtype()));
    }

    private static void parseClause(String text, List<AcceptClause> clauses) {
        String[] parts = text.split(";", -1);
        String[] names = splitPair(parts[0], "/");
        String type = names[0].strip();
        boolean isWildcard = type.equals("*") && names[1].isEmpty();
        if (names.length > 2 || !isWildcard && names[1].isEmpty()) {
            return;
        }
        double quality = 1;
        Map<String, String> parameters = new LinkedHashMap<>();
        for (int i = 1; i < parts.length; i++) {
            String[] parameter = splitPair(parts[i], "=");
            if (parameter.length > 2 || parameter[1].isEmpty()) {
                continue;
            }
            if (parameter[0].strip().equals("q")) {
                quality = parseQuality(parameter[1]);
            } else {
                parameters.put(parameter[0].strip(), parameter[1].strip());
            }
        }
        clauses.add(new AcceptClause(type, isWildcard ? "*" : names[1].strip(), quality, parameters));
    }

    /** Splits the text into a pair. One trailing separator is ignored; further text yields more parts. */
    private static String[] splitPair(String text, String separator) {
        String[] parts = text.split(separator, 3);
        return switch (parts.length) {
            case 1 -> new String[] {parts[0], ""};
            case 3 -> parts[2].isEmpty() ? new String[] {parts[0], parts[1]} : parts;
            default -> parts;
        };
    }

    /** Parses a 32-bit float as Go does. An invalid number has the lowest quality. */
    private static double parseQuality(String text) {
        boolean isJavaOnlySyntax = text.isEmpty()
                || text.strip().length() < text.length()
                || "fFdD".indexOf(text.charAt(text.length() - 1)) >= 0;
        try {
            double quality = isJavaOnlySyntax ? 0 : Float.parseFloat(text);
            return Double.isNaN(quality) ? 0 : quality;
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    /**
     * Upstream's comparator is inconsistent when one clause has the higher quality and the other the more specific
     * type. For the short headers of real clients, its result equals that of an insertion sort.
     */
    private static void sort(List<AcceptClause> clauses) {
        if (clauses.size() > INSERTION_SORT_THRESHOLD) {
            clauses.sort(PREFERENCE_ORDER);
            return;
        }
        for (int i = 1; i < clauses.size(); i++) {
            for (int j = i; j > 0 && clauses.get(j).precedes(clauses.get(j - 1)); j--) {
                clauses.set(j, clauses.set(j - 1, clauses.get(j)));
            }
        }
    }

    private boolean precedes(AcceptClause other) {
        return quality > other.quality
                || !type.equals("*") && other.type.equals("*")
                || !subtype.equals("*") && other.subtype.equals("*");
    }
}
