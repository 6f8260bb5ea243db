package io.davit.kubelet.configuration;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceFieldSelector;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Resolves downward API references.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/workloads/pods/downward-api/">Downward API</a>
 */
public final class DownwardApi {

    private static final Pattern SUBSCRIPT_PATTERN = Pattern.compile("metadata\\.(labels|annotations)\\['(.+)']");

    private DownwardApi() {}

    public static @Nullable String resolveFieldRef(Pod pod, String path) {
        Matcher entry = SUBSCRIPT_PATTERN.matcher(path);
        if (entry.matches()) {
            return labelsOrAnnotations(pod, entry.group(1)).getOrDefault(entry.group(2), "");
        }
        return switch (path) {
            case "metadata.name" -> pod.getMetadata().getName();
            case "metadata.namespace" -> pod.getMetadata().getNamespace();
            case "metadata.uid" -> pod.getMetadata().getUid();
            case "metadata.labels", "metadata.annotations" ->
                labelsOrAnnotations(pod, path.substring("metadata.".length())).entrySet().stream()
                        .map(each -> each.getKey() + "=\"" + escapeValue(each.getValue()) + "\"")
                        .sorted()
                        .collect(Collectors.joining("\n"));
            case "spec.nodeName" -> pod.getSpec().getNodeName();
            case "spec.serviceAccountName" -> pod.getSpec().getServiceAccountName();
            case "status.hostIP", "status.hostIPs" -> pod.getStatus().getHostIP();
            case "status.podIP", "status.podIPs" -> pod.getStatus().getPodIP();
            default -> null;
        };
    }

    private static String escapeValue(String value) {
        return value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
    }

    private static Map<String, String> labelsOrAnnotations(Pod pod, String field) {
        return Objects.requireNonNullElse(
                field.equals("labels")
                        ? pod.getMetadata().getLabels()
                        : pod.getMetadata().getAnnotations(),
                Map.of());
    }

    /**
     * Resolves a resource field, rounded up to the divisor. Unset limits default to the node's allocatable resources.
     */
    public static String resolveResourceFieldRef(
            Pod pod, Container container, ResourceFieldSelector selector, Map<String, Quantity> allocatable) {
        Container targetContainer = pod.getSpec().getContainers().stream()
                .filter(each -> each.getName().equals(selector.getContainerName()))
                .findFirst()
                .orElse(container);
        String[] parts = selector.getResource().split("\\.", 2);
        Map<String, Quantity> amounts = targetContainer.getResources() == null
                ? Map.of()
                : parts[0].equals("limits")
                        ? targetContainer.getResources().getLimits()
                        : targetContainer.getResources().getRequests();
        String name = parts[parts.length - 1];
        Quantity none = new Quantity("0");
        Quantity amount = Objects.requireNonNullElse(amounts, Map.<String, Quantity>of())
                .getOrDefault(name, parts[0].equals("limits") ? allocatable.getOrDefault(name, none) : none);
        BigDecimal divisor = selector.getDivisor() == null
                ? BigDecimal.ONE
                : selector.getDivisor().getNumericalAmount();
        return amount.getNumericalAmount()
                .divide(divisor.signum() == 0 ? BigDecimal.ONE : divisor, 0, RoundingMode.CEILING)
                .toPlainString();
    }
}
