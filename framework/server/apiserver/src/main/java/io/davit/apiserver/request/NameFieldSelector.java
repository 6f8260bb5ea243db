package io.davit.apiserver.request;

import io.davit.model.error.ApiException;

/** Extracts the object name that a list or watch selects. */
final class NameFieldSelector {

    private static final String NAME_FIELD = "metadata.name";

    private NameFieldSelector() {}

    /**
     * Returns the name that {@code fieldSelector=metadata.name=x} requires; empty if there is none or the query is
     * invalid.
     */
    static String extractName(Query query) {
        String selector = query.firstValue("fieldSelector");
        if (!selector.contains(NAME_FIELD) || !isValidQuery(query)) {
            return "";
        }
        for (String term : selector.split(",", -1)) {
            int equals = term.indexOf('=');
            if (equals > 0 && term.substring(0, equals).equals(NAME_FIELD)) {
                String value = term.substring(term.startsWith("==", equals) ? equals + 2 : equals + 1);
                return isPathSegment(value) ? value : "";
            }
        }
        return "";
    }

    private static boolean isValidQuery(Query query) {
        try {
            query.longValue("limit");
            query.longValue("timeoutSeconds");
            return true;
        } catch (ApiException e) {
            // The endpoint rejects the query with the same error, so authorization must not fail on it.
            return false;
        }
    }

    private static boolean isPathSegment(String value) {
        return !value.isEmpty()
                && !value.equals(".")
                && !value.equals("..")
                && value.indexOf('/') < 0
                && value.indexOf('%') < 0
                && value.indexOf('\\') < 0;
    }
}
