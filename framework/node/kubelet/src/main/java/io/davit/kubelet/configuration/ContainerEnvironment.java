package io.davit.kubelet.configuration;

import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvFromSource;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarSource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A container's environment: Service variables, then {@code envFrom} in order, then {@code env}. Later entries win.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/tasks/inject-data-application/define-interdependent-environment-variables/">Depe
 * ndent
 *     variables</a>
 */
public final class ContainerEnvironment {

    private static final Pattern VARIABLE_REFERENCE_PATTERN = Pattern.compile("\\$\\$|\\$\\(([^()]+)\\)");
    private static final String CLUSTER_IP_NONE = "None";

    private final ClusterClient api;
    private final Pod pod;
    private final Container container;
    private final Map<String, Quantity> allocatable;
    private final Map<String, String> serviceVariables = new LinkedHashMap<>();
    private final Map<String, String> declaredVariables = new LinkedHashMap<>();

    private ContainerEnvironment(ClusterClient api, Pod pod, Container container, Map<String, Quantity> allocatable) {
        this.allocatable = allocatable;
        this.api = api;
        this.pod = pod;
        this.container = container;
    }

    /**
     * Builds the environment, reading the ConfigMaps and Secrets that the container references.
     *
     * @param services at least the Services of the pod's namespace, and {@code default/kubernetes}
     * @param allocatable the node's allocatable resources, the default for unset limits
     */
    public static ContainerEnvironment of(
            ClusterClient api,
            Pod pod,
            Container container,
            Collection<Service> services,
            Map<String, Quantity> allocatable) {
        ContainerEnvironment environment = new ContainerEnvironment(api, pod, container, allocatable);
        services.stream().filter(environment::isLinkedService).forEach(environment::addServiceVariables);
        environment.collectVariables();
        return environment;
    }

    public Map<String, String> variables() {
        Map<String, String> all = new LinkedHashMap<>(serviceVariables);
        all.putAll(declaredVariables);
        return all;
    }

    private void collectVariables() {
        container.getEnvFrom().forEach(this::addEnvFrom);
        for (EnvVar each : container.getEnv()) {
            String value = each.getValueFrom() == null
                    ? expand(Objects.requireNonNullElse(each.getValue(), ""))
                    : resolveValueFrom(each.getValueFrom());
            if (value != null) {
                declaredVariables.put(each.getName(), value);
            }
        }
    }

    private void addEnvFrom(EnvFromSource source) {
        String prefix = Objects.requireNonNullElse(source.getPrefix(), "");
        if (source.getConfigMapRef() != null) {
            fetchConfigMapData(api, pod, source.getConfigMapRef().getName())
                    .forEach((key, value) -> declaredVariables.put(prefix + key, value));
        }
        if (source.getSecretRef() != null) {
            fetchSecretData(api, pod, source.getSecretRef().getName())
                    .forEach((key, value) ->
                            declaredVariables.put(prefix + key, new String(value, StandardCharsets.UTF_8)));
        }
    }

    private @Nullable String resolveValueFrom(EnvVarSource source) {
        if (source.getConfigMapKeyRef() != null) {
            return fetchConfigMapData(api, pod, source.getConfigMapKeyRef().getName())
                    .get(source.getConfigMapKeyRef().getKey());
        }
        if (source.getSecretKeyRef() != null) {
            byte[] value = fetchSecretData(api, pod, source.getSecretKeyRef().getName())
                    .get(source.getSecretKeyRef().getKey());
            return value == null ? null : new String(value, StandardCharsets.UTF_8);
        }
        if (source.getFieldRef() != null) {
            return DownwardApi.resolveFieldRef(pod, source.getFieldRef().getFieldPath());
        }
        return source.getResourceFieldRef() == null
                ? null
                : DownwardApi.resolveResourceFieldRef(pod, container, source.getResourceFieldRef(), allocatable);
    }

    /**
     * Expands {@code $(NAME)} references to earlier variables. Unknown references are left unchanged, and {@code $$}
     * escapes a dollar sign.
     */
    public String expand(String text) {
        return expand(text, declaredVariables, serviceVariables);
    }

    /** Expands references in a probe's command. As in the kubelet, a variable with {@code valueFrom} is empty there. */
    public static List<String> expandLiteralEnvVars(List<String> command, Container container) {
        Map<String, String> values = new HashMap<>();
        container.getEnv().forEach(each -> values.put(each.getName(), Objects.requireNonNullElse(each.getValue(), "")));
        return command.stream().map(word -> expand(word, values, Map.of())).toList();
    }

    private static String expand(String text, Map<String, String> declared, Map<String, String> services) {
        return VARIABLE_REFERENCE_PATTERN
                .matcher(text)
                .replaceAll(match -> Matcher.quoteReplacement(
                        match.group(1) == null
                                ? "$"
                                : declared.getOrDefault(
                                        match.group(1), services.getOrDefault(match.group(1), match.group()))));
    }

    /**
     * Returns whether the Service gets environment variables: those in the pod's namespace, and always the API
     * server's.
     */
    private boolean isLinkedService(Service service) {
        ObjectMeta meta = service.getMetadata();
        return meta.getName().equals("kubernetes")
                ? meta.getNamespace().equals("default")
                : meta.getNamespace().equals(pod.getMetadata().getNamespace())
                        && !Boolean.FALSE.equals(pod.getSpec().getEnableServiceLinks());
    }

    private void addServiceVariables(Service service) {
        String address = service.getSpec().getClusterIP();
        if (address == null
                || address.isEmpty()
                || address.equals(CLUSTER_IP_NONE)
                || service.getSpec().getPorts().isEmpty()) {
            return;
        }
        String name = toVariableName(service.getMetadata().getName());
        ServicePort first = service.getSpec().getPorts().getFirst();
        serviceVariables.put(name + "_SERVICE_HOST", address);
        serviceVariables.put(name + "_SERVICE_PORT", first.getPort().toString());
        service.getSpec().getPorts().stream()
                .filter(port -> port.getName() != null && !port.getName().isEmpty())
                .forEach(port -> serviceVariables.put(
                        name + "_SERVICE_PORT_" + toVariableName(port.getName()),
                        port.getPort().toString()));
        serviceVariables.put(name + "_PORT", formatServiceUrl(first, address));
        for (ServicePort port : service.getSpec().getPorts()) {
            String prefix = name + "_PORT_" + port.getPort() + "_" + port.getProtocol();
            serviceVariables.put(prefix, formatServiceUrl(port, address));
            serviceVariables.put(prefix + "_PROTO", port.getProtocol().toLowerCase(Locale.ROOT));
            serviceVariables.put(prefix + "_PORT", port.getPort().toString());
            serviceVariables.put(prefix + "_ADDR", address);
        }
    }

    private static String formatServiceUrl(ServicePort port, String address) {
        return port.getProtocol().toLowerCase(Locale.ROOT) + "://" + address + ":" + port.getPort();
    }

    private static String toVariableName(String name) {
        return name.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    /** Returns the data of a ConfigMap, or an empty map if it does not exist. */
    public static Map<String, String> fetchConfigMapData(ClusterClient api, Pod pod, String name) {
        return find(api, ConfigMap.class, pod.getMetadata().getNamespace(), name)
                .map(ConfigMap::getData)
                .orElse(Map.of());
    }

    /** Returns the data of a Secret, or an empty map if it does not exist. */
    public static Map<String, byte[]> fetchSecretData(ClusterClient api, Pod pod, String name) {
        Map<String, byte[]> all = new LinkedHashMap<>();
        find(api, Secret.class, pod.getMetadata().getNamespace(), name)
                .map(Secret::getData)
                .orElse(Map.of())
                .forEach((key, value) -> all.put(key, Base64.getDecoder().decode(value)));
        return all;
    }

    private static <T extends HasMetadata> Optional<T> find(
            ClusterClient api, Class<T> type, String namespace, String name) {
        return api.get(type, namespace, name);
    }
}
