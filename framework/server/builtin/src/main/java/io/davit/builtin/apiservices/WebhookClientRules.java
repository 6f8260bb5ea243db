package io.davit.builtin.apiservices;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.Rules;
import io.davit.model.name.Names;
import io.davit.model.text.WebhookUrl;

/** Validates the {@code clientConfig} of a webhook. */
public final class WebhookClientRules {

    private WebhookClientRules() {}

    /** Exactly one of {@code url} and {@code service} must be set. */
    public static void check(Field client, Rules rules) {
        Field url = client.get("url");
        Field service = client.get("service");
        if (url.isPresent() == service.isPresent()) {
            rules.required(client, "exactly one of url or service is required");
        } else if (url.isPresent()) {
            WebhookUrl.check(url.path(), url.text(), rules.errors());
        } else {
            // Kubernetes swaps the paths of these two errors.
            if (service.get("namespace").isZero()) {
                rules.required(service.get("name"));
            }
            if (service.get("name").isZero()) {
                rules.required(service.get("namespace"));
            }
            port(service.get("port"), rules);
            path(service.get("path"), rules);
        }
    }

    static void port(Field port, Rules rules) {
        Names.portNumber(port.number())
                .forEach(wrong -> rules.errors().invalid(port.path(), port.number(), "port is not valid: " + wrong));
    }

    private static void path(Field path, Rules rules) {
        String text = path.text();
        if (text.isEmpty() || text.equals("/")) {
            return;
        }
        if (text.equals("//")) {
            rules.invalid(path, "segment[0] may not be empty");
            return;
        }
        if (!text.startsWith("/")) {
            rules.invalid(path, "must start with a '/'");
        }
        // Kubernetes drops the first byte, even if it is part of a multi-byte character and not a slash.
        String rest = text.charAt(0) < 0x80 ? text.substring(1) : "\uFFFD" + text.substring(1);
        String[] segments = (rest.endsWith("/") ? rest.substring(0, rest.length() - 1) : rest).split("/", -1);
        for (int i = 0; i < segments.length; i++) {
            String at = "segment[" + i + "]";
            if (segments[i].isEmpty()) {
                rules.invalid(path, at + " may not be empty");
            } else {
                Names.dns1123Subdomain(segments[i]).forEach(wrong -> rules.invalid(path, at + ": " + wrong));
            }
        }
    }
}
