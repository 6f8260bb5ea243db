package io.davit.hpa.keda;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The environment variables of a ScaledObject's target, to which parameters such as {@code hostFromEnv} refer. */
record TargetEnvironment(ConversionContext context) {

    /** Returns empty if the variable is not set, is computed, or may come from an object that cannot be read. */
    Optional<ParameterSource> find(String variable) {
        JsonNode target = context.scaledObject.at("/spec/scaleTargetRef");
        String kind = target.path("kind").asText("Deployment");
        String name = target.path("name").asText();
        String container = target.path("envSourceContainerName").asText();
        if (!Set.of("Deployment", "StatefulSet").contains(kind)) {
            return Optional.empty();
        }
        List<JsonNode> containers = context.find(kind, context.namespace, name).stream()
                .flatMap(each -> each.at("/spec/template/spec/containers").valueStream())
                .toList();
        for (int i = 0; i < containers.size(); i++) {
            if (container.isEmpty() || containers.get(i).path("name").asText().equals(container)) {
                return findInContainer(
                        variable, containers.get(i), kind, name, "spec.template.spec.containers[" + i + "]");
            }
        }
        return Optional.empty();
    }

    private Optional<ParameterSource> findInContainer(
            String variable, JsonNode container, String kind, String name, String path) {
        for (int i = container.path("env").size() - 1; i >= 0; i--) {
            JsonNode entry = container.path("env").path(i);
            if (entry.path("name").asText().equals(variable)) {
                String value = entry.path("value").asText();
                return entry.has("value") && !value.contains("$(")
                        ? Optional.of(new ParameterSource.Literal(kind, name, path + ".env[" + i + "].value", value))
                        : resolveValueFrom(entry.path("valueFrom"));
            }
        }
        return findInEnvFrom(variable, container.path("envFrom"));
    }

    private Optional<ParameterSource> resolveValueFrom(JsonNode source) {
        boolean isSecret = source.has("secretKeyRef");
        return Optional.ofNullable(source.get(isSecret ? "secretKeyRef" : "configMapKeyRef"))
                .map(reference ->
                        dataKey(isSecret, reference, reference.path("key").asText()));
    }

    private Optional<ParameterSource> findInEnvFrom(String variable, JsonNode sources) {
        for (JsonNode source : sources.valueStream().toList().reversed()) {
            String prefix = source.path("prefix").asText();
            if (variable.startsWith(prefix)) {
                boolean isSecret = source.has("secretRef");
                ParameterSource.DataKey key = dataKey(
                        isSecret,
                        source.path(isSecret ? "secretRef" : "configMapRef"),
                        variable.substring(prefix.length()));
                if (key.read(context).isPresent()) {
                    return Optional.of(key);
                }
                if (context.find(key.kind(), key.namespace(), key.name()).isEmpty()) {
                    return Optional.empty();
                }
            }
        }
        return Optional.empty();
    }

    private ParameterSource.DataKey dataKey(boolean isSecret, JsonNode reference, String key) {
        return new ParameterSource.DataKey(
                isSecret ? "Secret" : "ConfigMap",
                context.namespace,
                reference.path("name").asText(),
                key);
    }
}
