package io.davit.registry.admission.podsecurity;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Formatting helpers for violation messages. */
final class ViolationText {

    private ViolationText() {}

    /** Quotes each item, without escaping. */
    static String quote(Collection<String> items) {
        return items.isEmpty() ? "" : "\"" + String.join("\", \"", items) + "\"";
    }

    static String pluralize(String noun, int count) {
        return count == 1 ? noun : noun + "s";
    }

    /** {@code container "a"} or {@code containers "a", "b"}. */
    static String formatNames(String noun, Collection<String> names) {
        return pluralize(noun, names.size()) + " " + quote(names);
    }

    static String pluralizeUseVerb(int count) {
        return count == 1 ? "uses" : "use";
    }

    /** Lists where a field is set: on the pod, on containers, on both or on neither. */
    static List<String> describeLocations(boolean pod, List<String> containers) {
        List<String> setters = new ArrayList<>();
        if (pod) {
            setters.add("pod");
        }
        if (!containers.isEmpty()) {
            setters.add(formatNames("container", containers));
        }
        return setters;
    }

    static String joinWithAnd(List<String> items) {
        return String.join(" and ", items);
    }
}
