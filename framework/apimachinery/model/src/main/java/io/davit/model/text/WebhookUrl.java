package io.davit.model.text;

import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;

/** Checks the URL of a webhook. */
public final class WebhookUrl {

    private static final String FORMAT_HINT = "; desired format: https://host[/path]";

    private WebhookUrl() {}

    public static void check(FieldPath path, String text, FieldErrors errors) {
        Url url;
        try {
            url = Url.parse(text);
        } catch (UnreadableException e) {
            errors.required(path, "url must be a valid URL: " + e.message() + FORMAT_HINT);
            return;
        }
        if (!url.scheme().equals("https")) {
            errors.invalid(path, url.scheme(), "'https' is the only allowed URL scheme" + FORMAT_HINT);
        }
        if (url.host().isEmpty()) {
            errors.invalid(path, "", "host must be specified" + FORMAT_HINT);
        }
        String user = url.user();
        if (user != null) {
            errors.invalid(path, user, "user information is not permitted in the URL");
        }
        if (!url.fragment().isEmpty()) {
            errors.invalid(path, url.fragment(), "fragments are not permitted in the URL");
        }
        String query = url.query();
        if (query != null && !query.isEmpty()) {
            errors.invalid(path, query, "query parameters are not permitted in the URL");
        }
    }
}
