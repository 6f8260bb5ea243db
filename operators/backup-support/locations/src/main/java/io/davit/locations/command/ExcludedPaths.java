package io.davit.locations.command;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The files and directories that a backup omits, in the syntax of each program that reads the volume.
 *
 * @param patterns as the CRD validates them: relative to the volume's root, with wildcards that match no slash
 */
public record ExcludedPaths(List<String> patterns) {

    public static final ExcludedPaths NONE = new ExcludedPaths(List.of());

    List<String> excludeOptions(String root) {
        return patterns.stream()
                .map(pattern -> "--exclude=" + root + "/" + pattern)
                .toList();
    }

    /** Returns the start of an expression for {@code find}, whose wildcards match slashes unless the depth is limited. */
    String pruneExpression() {
        return patterns.stream()
                .map(pattern -> "-path %s ! -path './%s/*' -prune -o "
                        .formatted(AcknowledgedCommand.quote("./" + pattern), pattern.replaceAll("[^/]+", "*")))
                .collect(Collectors.joining());
    }
}
