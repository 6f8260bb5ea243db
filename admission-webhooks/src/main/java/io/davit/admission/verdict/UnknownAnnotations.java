package io.davit.admission.verdict;

import io.davit.model.meta.Meta;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.node.ObjectNode;

/** Finds the annotations of a policy that seem to be meant for Davit, but have no effect. */
public final class UnknownAnnotations {

    private static final List<String> OPTIONS = List.of(
            PolicyObjects.POD_TEMPLATES_ANNOTATION,
            PolicyObjects.ALLOW_EXISTING_VIOLATIONS_ANNOTATION,
            PolicyObjects.LOOKUPS_ANNOTATION,
            PolicyObjects.SCAN_ANNOTATION);
    private static final Set<String> WRITTEN_BY_DAVIT = Set.of(
            PolicyObjects.VERIFY_IMAGES_ANNOTATION,
            PolicyObjects.OFFENDING_VALUES_ANNOTATION,
            PolicyObjects.IMPORTED_FROM_ANNOTATION,
            "davit.io/restored-by");
    private static final double MIN_SIMILARITY = 0.75;

    private UnknownAnnotations() {}

    /** Returns whether a key has Davit's prefix, or is an option with a mistake in its prefix. */
    public static boolean isMeantForDavit(String key) {
        return key.startsWith("davit.io/") || similarity(key, nearestOption(key)) >= MIN_SIMILARITY;
    }

    public static List<String> findWarnings(ObjectNode policy) {
        return Meta.of(policy).annotations().keySet().stream()
                .filter(key -> isMeantForDavit(key) && !OPTIONS.contains(key) && !WRITTEN_BY_DAVIT.contains(key))
                .sorted()
                .map(key -> "the annotation %s of the policy %s is unknown and has no effect; did you mean %s?"
                        .formatted(key, Meta.of(policy).name(), nearestOption(key)))
                .toList();
    }

    private static String nearestOption(String key) {
        return Collections.max(OPTIONS, Comparator.comparingDouble(option -> similarity(key, option)));
    }

    /** Returns the Dice coefficient, which unlike an edit distance also recognizes a name that lacks a word. */
    private static double similarity(String one, String other) {
        Set<String> first = bigrams(one.toLowerCase(Locale.ROOT));
        Set<String> second = bigrams(other);
        return 2.0 * first.stream().filter(second::contains).count() / (first.size() + second.size());
    }

    private static Set<String> bigrams(String text) {
        return IntStream.range(1, text.length())
                .mapToObj(i -> text.substring(i - 1, i + 1))
                .collect(Collectors.toSet());
    }
}
