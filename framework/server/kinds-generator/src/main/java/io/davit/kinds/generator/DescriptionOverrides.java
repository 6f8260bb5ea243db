package io.davit.kinds.generator;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * Applies the overlay file {@code descriptions.yaml}, which corrects descriptions whose wording or line breaks differ
 * between the published libraries and the API.
 *
 * <p>Users and tools know Kubernetes' own descriptions, so the overlay supplies only what the libraries lack. For a new
 * version of Kubernetes, compare it with kube-apiserver's documents, and remove the redundant entries.
 */
final class DescriptionOverrides {

    private final Map<String, String> replacements = new HashMap<>();
    private final Map<String, Map<Integer, String>> whitespaceOverrides = new HashMap<>();
    private final Set<String> unusedOverrides = new HashSet<>();

    DescriptionOverrides(JsonNode overlay) {
        overlay.path("texts")
                .properties()
                .forEach(text -> replacements.put(text.getKey(), text.getValue().asString()));
        overlay.path("gaps").properties().forEach(entry -> {
            Map<Integer, String> gapsByWordIndex =
                    whitespaceOverrides.computeIfAbsent(entry.getKey(), unused -> new HashMap<>());
            entry.getValue()
                    .properties()
                    .forEach(gap -> gapsByWordIndex.put(
                            Integer.valueOf(gap.getKey()), gap.getValue().asString()));
        });
        unusedOverrides.addAll(replacements.keySet());
        unusedOverrides.addAll(whitespaceOverrides.keySet());
    }

    static DescriptionOverrides read() throws IOException {
        return new DescriptionOverrides(OverlayFiles.readYaml("descriptions.yaml"));
    }

    /**
     * @param name a definition name, optionally followed by a dot and a field name
     */
    String applyTo(String name, String text) {
        String replacement = replacements.get(name);
        Map<Integer, String> wordGaps = whitespaceOverrides.get(name);
        String corrected =
                replacement != null ? replacement : wordGaps != null ? applyWhitespaceOverrides(text, wordGaps) : text;
        if (!corrected.equals(text)) {
            unusedOverrides.remove(name);
        }
        return corrected;
    }

    /** Returns the overlay entries that were never looked up or have no effect. */
    Set<String> unusedOverrides() {
        return Set.copyOf(unusedOverrides);
    }

    /**
     * @param gaps the whitespace to put before each zero-based word index; the index after the last word sets trailing
     *     whitespace
     */
    private static String applyWhitespaceOverrides(String text, Map<Integer, String> gaps) {
        String[] words = text.split("\\s+");
        String[] between = text.split("\\S+");
        StringBuilder spaced = new StringBuilder(words[0]);
        for (int i = 1; i < words.length; i++) {
            spaced.append(gaps.getOrDefault(i, between[i])).append(words[i]);
        }
        return spaced.append(gaps.getOrDefault(words.length, "")).toString();
    }
}
