package io.davit.backup.content;

import java.util.Collection;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;

/** Suggests what a name that matches nothing may have meant. */
public final class NearestName {

    private NearestName() {}

    /** Returns a message such as {@code shpo matches nothing; the nearest match is shop}. */
    public static String describeMismatch(String name, Collection<String> known) {
        return name + " matches nothing" + suggest(name, known);
    }

    /** Returns the end of such a message; empty if nothing is known. */
    public static String suggest(String name, Collection<String> known) {
        return known.stream()
                .map(each -> Map.entry(distance(name, each), each))
                .min(Map.Entry.<Integer, String>comparingByKey().thenComparing(Map.Entry.comparingByValue()))
                .map(nearest -> "; the nearest match is " + nearest.getValue())
                .orElse("");
    }

    /** An API group or a resource that was left out is no greater mistake than a wrong letter. */
    @SuppressWarnings("deprecation") // Its successor is in Commons Text, which nothing else needs.
    private static int distance(String name, String known) {
        return Stream.of(known, known.replaceFirst("^([^./]+)[^/]*", "$1"), known.substring(known.indexOf('/') + 1))
                .mapToInt(form -> StringUtils.getLevenshteinDistance(name, form) + (form.equals(known) ? 0 : 1))
                .min()
                .orElseThrow();
    }
}
