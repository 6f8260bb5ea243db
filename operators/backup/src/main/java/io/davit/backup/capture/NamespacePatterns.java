package io.davit.backup.capture;

import com.google.re2j.Pattern;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The namespace names of a Backup's source, which may contain the wildcards {@code *} and {@code ?}. */
public final class NamespacePatterns {

    private NamespacePatterns() {}

    static boolean isPattern(String item) {
        return item.contains("*") || item.contains("?");
    }

    /** Returns a predicate for the namespaces that match any of the items. */
    public static Predicate<String> matcher(List<String> items) {
        Pattern pattern = Pattern.compile(items.stream()
                .map(item -> Pattern.quote(item).replace("\\*", ".*").replace("\\?", "."))
                .collect(Collectors.joining("|")));
        return pattern::matches;
    }
}
