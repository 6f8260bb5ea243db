package io.davit.apiserver.request;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.web.util.UriUtils;

/**
 * The query parameters of a URL, in order, each with all its values.
 *
 * <p>Malformed parameters (with an invalid escape or a semicolon) are ignored, as in Go's {@code net/url}. Names are
 * case-sensitive.
 */
public record Query(Map<String, List<String>> parameters) {

    public static final Query EMPTY = new Query(Map.of());

    public Query {
        Map<String, List<String>> copy = new LinkedHashMap<>();
        parameters.forEach((name, values) -> copy.put(name, List.copyOf(values)));
        parameters = java.util.Collections.unmodifiableMap(copy);
    }

    /** Parses the text after the question mark; null and empty have no parameters. */
    public static Query parse(@Nullable String raw) {
        if (raw == null || raw.isEmpty()) {
            return EMPTY;
        }
        Map<String, List<String>> parameters = new LinkedHashMap<>();
        for (String part : raw.split("&", -1)) {
            if (part.isEmpty() || part.indexOf(';') >= 0) {
                continue;
            }
            int equals = part.indexOf('=');
            try {
                String name = decode(equals < 0 ? part : part.substring(0, equals));
                String value = decode(equals < 0 ? "" : part.substring(equals + 1));
                parameters.computeIfAbsent(name, key -> new ArrayList<>()).add(value);
            } catch (IllegalArgumentException ignored) {
                // As in Kubernetes, a parameter with an invalid escape is skipped.
            }
        }
        return new Query(parameters);
    }

    private static String decode(String raw) {
        return UriUtils.decode(raw.replace('+', ' '), StandardCharsets.UTF_8);
    }

    public boolean has(String name) {
        return parameters.containsKey(name);
    }

    /** All values, in order; empty when the parameter is absent. */
    public List<String> allValues(String name) {
        return parameters.getOrDefault(name, List.of());
    }

    /** The first value, or empty. */
    public String firstValue(String name) {
        List<String> values = allValues(name);
        return values.isEmpty() ? "" : values.getFirst();
    }

    /**
     * Reads a boolean. An absent parameter, {@code 0} and {@code false} (case-insensitive) are false; any other value,
     * even an empty one, is true.
     */
    public boolean booleanValue(String name) {
        if (!has(name)) {
            return false;
        }
        String value = firstValue(name);
        return !value.equals("0") && !value.equalsIgnoreCase("false");
    }

    /** Reads a boolean, or returns null if it is absent. */
    public @Nullable Boolean optionalBooleanValue(String name) {
        return has(name) ? booleanValue(name) : null;
    }

    /**
     * Reads a 64-bit decimal number, or returns null if it is absent. An invalid number is a bad request with the
     * message of Go's {@code strconv}.
     */
    public @Nullable Long longValue(String name) {
        return has(name) ? (Long) GoNumberParser.parseInt(firstValue(name)) : null;
    }
}
