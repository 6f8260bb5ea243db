package io.davit.builtin.pods;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.quantity.Quantity;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Validates the {@code fieldRef} and {@code resourceFieldRef} selectors of the downward API.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/workloads/pods/downward-api/">Downward API</a>
 */
final class DownwardApiRules {

    static final List<String> ENV_FIELD_PATHS = List.of(
            "metadata.name",
            "metadata.namespace",
            "metadata.uid",
            "spec.nodeName",
            "spec.serviceAccountName",
            "status.hostIP",
            "status.hostIPs",
            "status.podIP",
            "status.podIPs");
    static final List<String> VOLUME_FIELD_PATHS =
            List.of("metadata.annotations", "metadata.labels", "metadata.name", "metadata.namespace", "metadata.uid");

    private static final Set<String> CONVERTIBLE_FIELD_PATHS = Set.of(
            "metadata.annotations",
            "metadata.labels",
            "metadata.name",
            "metadata.namespace",
            "metadata.uid",
            "spec.nodeName",
            "spec.restartPolicy",
            "spec.serviceAccountName",
            "spec.schedulerName",
            "status.phase",
            "status.hostIP",
            "status.hostIPs",
            "status.podIP",
            "status.podIPs",
            "spec.host");
    private static final List<String> SUPPORTED_RESOURCES = List.of(
            "limits.cpu",
            "limits.ephemeral-storage",
            "limits.memory",
            "requests.cpu",
            "requests.ephemeral-storage",
            "requests.memory");
    private static final Set<String> BYTE_DIVISORS =
            Set.of("1", "1k", "1M", "1G", "1T", "1P", "1E", "1Ki", "1Mi", "1Gi", "1Ti", "1Pi", "1Ei");
    private static final String BYTE_DIVISORS_MESSAGE =
            "only divisor's values 1, 1k, 1M, 1G, 1T, 1P, 1E, 1Ki, 1Mi, 1Gi, 1Ti, 1Pi, 1Ei are supported with the ";

    private DownwardApiRules() {}

    static void validateFieldRef(Field selector, List<String> allowed, FieldValidator fieldValidator) {
        Field version = selector.get("apiVersion");
        Field field = selector.get("fieldPath");
        if (!fieldValidator.requireNonEmpty(version) || !fieldValidator.requireNonEmpty(field)) {
            return;
        }
        String path = field.text();
        int bracket = path.endsWith("']") ? path.indexOf("['") : -1;
        String stripped = bracket < 0 ? path : path.substring(0, bracket);
        String problem = !version.textEquals("v1")
                ? "unsupported pod version: " + version.text()
                : bracket < 0 && !CONVERTIBLE_FIELD_PATHS.contains(path) || bracket >= 0 && !supportsSubscript(stripped)
                        ? "field label not supported: " + path
                        : "";
        if (!problem.isEmpty()) {
            fieldValidator.errors().invalid(field.path(), path, "error converting fieldPath: " + problem);
        } else if (bracket >= 0) {
            String key = path.substring(bracket + 2, path.length() - 2);
            boolean annotation = stripped.equals("metadata.annotations");
            PodFieldChecks.validateQualifiedName(
                    selector, annotation ? key.toLowerCase(Locale.ROOT) : key, fieldValidator);
        } else if (!allowed.contains(path)) {
            fieldValidator.errors().notSupported(field.path(), path, allowed);
        }
    }

    private static boolean supportsSubscript(String path) {
        return path.equals("metadata.annotations") || path.equals("metadata.labels");
    }

    static void validateResourceFieldRef(Field selector, boolean inVolume, FieldValidator fieldValidator) {
        String resource = selector.get("resource").text();
        if (inVolume && selector.get("containerName").text().isEmpty()) {
            fieldValidator.required(selector.get("containerName"));
        } else if (resource.isEmpty()) {
            fieldValidator.required(selector.get("resource"));
        } else if (!SUPPORTED_RESOURCES.contains(resource) && !isHugePages(resource)) {
            fieldValidator.errors().notSupported(selector.get("resource").path(), resource, SUPPORTED_RESOURCES);
        }
        validateDivisor(resource, selector.get("divisor"), fieldValidator);
    }

    private static void validateDivisor(String resource, Field divisor, FieldValidator fieldValidator) {
        Quantity quantity = divisor.quantity();
        if (quantity.isZero()) {
            return;
        }
        String text = quantity.toString();
        if (resource.endsWith(".cpu")) {
            if (!text.equals("1m") && !text.equals("1")) {
                fieldValidator
                        .errors()
                        .invalid(
                                divisor.path(),
                                resource,
                                "only divisor's values 1m and 1 are supported with the cpu resource");
            }
        } else if (!BYTE_DIVISORS.contains(text)) {
            String description = resource.endsWith(".memory")
                    ? "memory"
                    : resource.endsWith(".ephemeral-storage")
                            ? "local ephemeral storage"
                            : isHugePages(resource) ? "hugepages" : "";
            if (!description.isEmpty()) {
                fieldValidator
                        .errors()
                        .invalid(divisor.path(), resource, BYTE_DIVISORS_MESSAGE + description + " resource");
            }
        }
    }

    private static boolean isHugePages(String resource) {
        return resource.startsWith("requests.hugepages-") || resource.startsWith("limits.hugepages-");
    }
}
