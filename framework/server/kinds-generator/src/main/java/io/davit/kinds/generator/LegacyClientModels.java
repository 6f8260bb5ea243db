package io.davit.kinds.generator;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the descriptions of enum values from the sources of the Java client for Kubernetes 1.23, the only published
 * models that have them. Their line breaks were replaced by spaces.
 */
final class LegacyClientModels {

    private static final String SOURCE_JAR_MARKER_FILE = "/io/kubernetes/client/openapi/models/V1Pod.java";
    private static final String ENUM_VALUES_HEADING = "Possible enum values:";
    private static final Pattern ENUM_VALUE_PATTERN = Pattern.compile("- `\\\\\"(.*?)\\\\\"`(.*?)(?=\\s+- `|\"[,)]*$)");
    private static final Pattern CLASS_PATTERN = Pattern.compile("public class (\\w+).*");
    private static final Pattern GETTER_PATTERN = Pattern.compile("public .* (?:get|is)(\\w+)\\(\\) \\{");

    /** The description of each value, by lowercase class and field name such as {@code v1podspec.dnspolicy}. */
    private final Map<String, Map<String, String>> valueDescriptionsByField = new TreeMap<>();

    private LegacyClientModels() {}

    /** Reads the sources on the class path. */
    static LegacyClientModels read() throws IOException {
        LegacyClientModels models = new LegacyClientModels();
        for (List<String> source : SourceJar.readSiblingFiles(SOURCE_JAR_MARKER_FILE)) {
            models.parseSource(source);
        }
        return models;
    }

    /**
     * Returns the description of each value of a field that allows exactly these values; empty if there is no reliable
     * match.
     */
    Optional<Map<String, String>> valueDescriptions(String definition, String field, Set<String> values) {
        for (String name : ClientModels.candidateClassNames(definition)) {
            Map<String, String> same = valueDescriptionsByField.get((name + "." + field).toLowerCase(Locale.ROOT));
            if (same != null && same.keySet().equals(values)) {
                return Optional.of(same);
            }
        }
        Set<Map<String, String>> candidates = new HashSet<>(valueDescriptionsByField.values());
        candidates.removeIf(descriptionsByValue -> !descriptionsByValue.keySet().equals(values));
        return candidates.size() == 1 ? candidates.stream().findFirst() : Optional.empty();
    }

    private void parseSource(List<String> lines) {
        String type = "";
        Map<String, String> descriptionsByValue = Map.of();
        for (String line : lines) {
            String text = line.strip();
            Matcher classStart = CLASS_PATTERN.matcher(text);
            Matcher getter = GETTER_PATTERN.matcher(text);
            if (classStart.matches()) {
                type = classStart.group(1);
            } else if (text.startsWith("\"") && text.contains(ENUM_VALUES_HEADING)) {
                descriptionsByValue = parseValues(text.substring(text.indexOf(ENUM_VALUES_HEADING)));
            } else if (getter.matches() && !descriptionsByValue.isEmpty()) {
                valueDescriptionsByField.put(
                        (type + "." + getter.group(1)).toLowerCase(Locale.ROOT), descriptionsByValue);
                descriptionsByValue = Map.of();
            }
        }
    }

    private static Map<String, String> parseValues(String text) {
        Map<String, String> values = new HashMap<>();
        Matcher value = ENUM_VALUE_PATTERN.matcher(text);
        while (value.find()) {
            values.put(value.group(1), value.group(2).strip().replace("\\\"", "\""));
        }
        return values;
    }
}
