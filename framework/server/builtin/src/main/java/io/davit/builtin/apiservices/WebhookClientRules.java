package io.davit.builtin.apiservices;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.name.Names;
import io.davit.model.text.WebhookUrl;

/** Validates the {@code clientConfig} of a webhook. */
public final class WebhookClientRules {

    private WebhookClientRules() {}

    /** Exactly one of {@code url} and {@code service} must be set. */
    public static void validateClientConfig(Field clientConfig, FieldValidator fieldValidator) {
        Field url = clientConfig.get("url");
        Field service = clientConfig.get("service");
        if (url.isPresent() == service.isPresent()) {
            fieldValidator.required(clientConfig, "exactly one of url or service is required");
        } else if (url.isPresent()) {
            WebhookUrl.check(url.path(), url.text(), fieldValidator.errors());
        } else {
            // Kubernetes swaps the paths of these two errors.
            if (service.get("namespace").isZeroValue()) {
                fieldValidator.required(service.get("name"));
            }
            if (service.get("name").isZeroValue()) {
                fieldValidator.required(service.get("namespace"));
            }
            validatePort(service.get("port"), fieldValidator);
            validatePath(service.get("path"), fieldValidator);
        }
    }

    static void validatePort(Field port, FieldValidator fieldValidator) {
        Names.portNumber(port.longValue())
                .forEach(problem -> fieldValidator
                        .errors()
                        .invalid(port.path(), port.longValue(), "port is not valid: " + problem));
    }

    private static void validatePath(Field path, FieldValidator fieldValidator) {
        String text = path.text();
        if (text.isEmpty() || text.equals("/")) {
            return;
        }
        if (text.equals("//")) {
            fieldValidator.invalid(path, "segment[0] may not be empty");
            return;
        }
        if (!text.startsWith("/")) {
            fieldValidator.invalid(path, "must start with a '/'");
        }
        // Kubernetes drops the first byte, even if it is part of a multi-byte character and not a slash.
        String rest = text.charAt(0) < 0x80 ? text.substring(1) : "\uFFFD" + text.substring(1);
        String[] segments = (rest.endsWith("/") ? rest.substring(0, rest.length() - 1) : rest).split("/", -1);
        for (int i = 0; i < segments.length; i++) {
            String at = "segment[" + i + "]";
            if (segments[i].isEmpty()) {
                fieldValidator.invalid(path, at + " may not be empty");
            } else {
                Names.dns1123Subdomain(segments[i])
                        .forEach(problem -> fieldValidator.invalid(path, at + ": " + problem));
            }
        }
    }
}
