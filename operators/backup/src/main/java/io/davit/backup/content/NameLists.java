package io.davit.backup.content;

import java.util.Collection;
import java.util.stream.Collectors;

/** Formats lists of names for messages. */
public final class NameLists {

    private NameLists() {}

    /** Returns a list such as {@code a, b and 3 more}. */
    public static String abbreviate(Collection<?> names, int limit) {
        String first = names.stream().limit(limit).map(Object::toString).collect(Collectors.joining(", "));
        return names.size() <= limit ? first : "%s and %d more".formatted(first, names.size() - limit);
    }
}
