package io.davit.schema.crd;

import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.name.Names;
import io.davit.model.text.WebhookUrl;
import io.davit.model.x509.CertificateParser;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Checks {@code spec.conversion} of a CustomResourceDefinition. */
final class ConversionValidator {

    private static final List<String> SUPPORTED_REVIEW_VERSIONS = List.of("v1", "v1beta1");

    private ConversionValidator() {}

    static void validate(FieldPath path, JsonNode conversion, boolean allowInvalidCaBundle, FieldErrors errors) {
        if (!conversion.isObject()) {
            return;
        }
        String strategy = conversion.path("strategy").asString("");
        JsonNode webhook = conversion.path("webhook");
        JsonNode clientConfig = webhook.path("clientConfig");
        JsonNode reviewVersions = webhook.path("conversionReviewVersions");
        if (strategy.isEmpty()) {
            errors.required(path.child("strategy"), "");
        } else if (!strategy.equals("None") && !strategy.equals("Webhook")) {
            errors.notSupported(path.child("strategy"), strategy, List.of("None", "Webhook"));
        }
        if (strategy.equals("Webhook")) {
            validateClientConfig(path.child("webhookClientConfig"), clientConfig, allowInvalidCaBundle, errors);
            validateReviewVersions(path.child("conversionReviewVersions"), reviewVersions, errors);
        } else {
            if (clientConfig.isObject()) {
                errors.forbidden(
                        path.child("webhookClientConfig"), "should not be set when strategy is not set to Webhook");
            }
            if (!reviewVersions.isEmpty()) {
                errors.forbidden(
                        path.child("conversionReviewVersions"),
                        "should not be set when strategy is not set to Webhook");
            }
        }
    }

    /** Returns whether the CA bundle is present but invalid. */
    static boolean hasInvalidCaBundle(JsonNode conversion) {
        String bundle =
                conversion.path("webhook").path("clientConfig").path("caBundle").asString("");
        return !bundle.isEmpty() && caBundleError(bundle) != null;
    }

    private static void validateClientConfig(
            FieldPath path, JsonNode clientConfig, boolean allowInvalidCaBundle, FieldErrors errors) {
        if (!clientConfig.isObject()) {
            errors.required(path, "required when strategy is set to Webhook");
            return;
        }
        JsonNode url = clientConfig.path("url");
        JsonNode service = clientConfig.path("service");
        if (url.isString() == service.isObject()) {
            errors.required(path, "exactly one of url or service is required");
        } else if (url.isString()) {
            WebhookUrl.check(path.child("url"), url.stringValue(), errors);
        } else {
            validateService(path.child("service"), service, errors);
        }
        String bundle = clientConfig.path("caBundle").asString("");
        if (!bundle.isEmpty() && !allowInvalidCaBundle) {
            String problem = caBundleError(bundle);
            if (problem != null) {
                errors.invalid(path.child("caBundle"), bundle, "unable to load root certificates: " + problem);
            }
        }
    }

    private static void validateService(FieldPath path, JsonNode service, FieldErrors errors) {
        if (service.path("name").asString("").isEmpty()) {
            errors.required(path.child("name"), "service name is required");
        }
        if (service.path("namespace").asString("").isEmpty()) {
            errors.required(path.child("namespace"), "service namespace is required");
        }
        JsonNode port = service.path("port");
        List<String> problems = Names.portNumber(port.isIntegralNumber() ? port.longValue() : 0);
        if (!problems.isEmpty()) {
            errors.invalid(path.child("port"), port, "port is not valid: " + String.join(",", problems));
        }
        validateUrlPath(path.child("path"), service.path("path").asString(""), errors);
    }

    private static void validateUrlPath(FieldPath path, String urlPath, FieldErrors errors) {
        if (urlPath.isEmpty() || urlPath.equals("/")) {
            return;
        }
        if (urlPath.equals("//")) {
            errors.invalid(path, urlPath, "segment[0] may not be empty");
            return;
        }
        if (!urlPath.startsWith("/")) {
            errors.invalid(path, urlPath, "must start with a '/'");
        }
        String inner = urlPath.substring(1, urlPath.length() - (urlPath.length() > 1 && urlPath.endsWith("/") ? 1 : 0));
        String[] segments = inner.split("/", -1);
        for (int i = 0; i < segments.length; i++) {
            if (segments[i].isEmpty()) {
                errors.invalid(path, urlPath, "segment[" + i + "] may not be empty");
                continue;
            }
            for (String problem : Names.dns1123Subdomain(segments[i])) {
                errors.invalid(path, urlPath, "segment[" + i + "]: " + problem);
            }
        }
    }

    private static void validateReviewVersions(FieldPath path, JsonNode versions, FieldErrors errors) {
        if (versions.isEmpty()) {
            errors.required(path, "");
            return;
        }
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < versions.size(); i++) {
            String version = versions.path(i).asString("");
            if (!seen.add(version)) {
                errors.invalid(path.index(i), version, "duplicate version");
                continue;
            }
            for (String problem : Names.dns1035Label(version)) {
                errors.invalid(path.index(i), version, problem);
            }
        }
        if (SUPPORTED_REVIEW_VERSIONS.stream().noneMatch(seen::contains)) {
            errors.invalid(
                    path, versions, "must include at least one of " + String.join(", ", SUPPORTED_REVIEW_VERSIONS));
        }
    }

    private static @Nullable String caBundleError(String base64) {
        byte[] bytes;
        try {
            bytes = Base64.getDecoder().decode(base64);
        } catch (IllegalArgumentException e) {
            return "unable to parse bytes as PEM block";
        }
        if (!new String(bytes, StandardCharsets.ISO_8859_1).contains("-----BEGIN ")) {
            return "unable to parse bytes as PEM block";
        }
        try {
            boolean none = CertificateParser.parse(bytes).isEmpty();
            return none ? "data does not contain any valid RSA or ECDSA certificates" : null;
        } catch (CertificateException e) {
            return "failed to parse certificate: " + e.getMessage();
        }
    }
}
