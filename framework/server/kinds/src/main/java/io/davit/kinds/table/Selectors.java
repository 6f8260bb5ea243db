package io.davit.kinds.table;

import io.davit.model.error.ApiException;
import io.davit.model.selector.LabelSelector;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Formats label selectors in the syntax of {@code kubectl -l}, such as {@code app=web,tier in (a,b),!old}. */
public final class Selectors {

    private Selectors() {}

    /** Formats the selector; returns {@code <none>} if it is empty, and {@code <error>} if it is invalid. */
    public static String formatOrNone(JsonNode selector) {
        return format(selector).map(text -> text.isEmpty() ? Cells.NONE : text).orElse("<error>");
    }

    /** Formats the selector; returns an empty string if it is empty or invalid. */
    public static String formatOrEmpty(JsonNode selector) {
        return format(selector).orElse("");
    }

    private static Optional<String> format(JsonNode selector) {
        try {
            return Optional.of(LabelSelector.of(selector).toString());
        } catch (ApiException invalid) {
            return Optional.empty();
        }
    }
}
