package io.davit.kubelet.configuration;

import io.davit.model.name.Simulation;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvFromSource;
import io.fabric8.kubernetes.api.model.EnvVarSource;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the ConfigMaps and Secrets that a pod requires exist, and reports missing ones with kubelet's messages.
 *
 * @param namespace the pod's namespace
 * @param simulated whether the node is simulated, which is a likely cause of a missing Secret
 * @param pvcCheck returns a message for each PVC that a pod may not mount
 */
public record PodReferenceChecker(
        String namespace, ConfigSources sources, boolean simulated, Function<Pod, List<String>> pvcCheck) {

    /** Helm usually deletes a hook Job once it has succeeded, so there is none left to name. */
    private static final String SIMULATION_HINT = ". This pod is simulated, and so are Helm hook Jobs and operators in"
            + " this cluster: they run no code. If one of them should create the Secret, create it yourself, or "
            + Simulation.USE_REAL_NODES;

    /** The root CA ConfigMap, which every namespace gets automatically. */
    private static final String ROOT_CA_CONFIG_MAP = "kube-root-ca.crt";

    /** Returns a message for each of the pod's volumes that cannot be mounted. */
    public List<String> checkVolumes(Pod pod) {
        Stream<String> missingSources = pod.getSpec().getVolumes().stream()
                .flatMap(volume -> checkVolume(volume)
                        .map(missing ->
                                "MountVolume.SetUp failed for volume \"%s\" : %s".formatted(volume.getName(), missing))
                        .stream());
        return Stream.concat(missingSources, pvcCheck.apply(pod).stream()).toList();
    }

    private Optional<String> checkVolume(Volume volume) {
        if (volume.getConfigMap() != null) {
            var source = volume.getConfigMap();
            return checkConfigMap(source.getName(), source.getItems(), source.getOptional());
        }
        if (volume.getSecret() != null) {
            var source = volume.getSecret();
            return checkSecret(source.getSecretName(), source.getItems(), source.getOptional());
        }
        return volume.getProjected() == null
                ? Optional.empty()
                : volume.getProjected().getSources().stream()
                        .flatMap(each -> Stream.concat(
                                Stream.ofNullable(each.getConfigMap())
                                        .flatMap(map ->
                                                checkConfigMap(map.getName(), map.getItems(), map.getOptional())
                                                        .stream()),
                                Stream.ofNullable(each.getSecret())
                                        .flatMap(secret ->
                                                checkSecret(secret.getName(), secret.getItems(), secret.getOptional())
                                                        .stream())))
                        .findFirst();
    }

    private Optional<String> checkConfigMap(String name, List<KeyToPath> items, @Nullable Boolean optional) {
        return name.equals(ROOT_CA_CONFIG_MAP) || Boolean.TRUE.equals(optional)
                ? Optional.empty()
                : findMissingObjectOrKey(
                        "configmap",
                        name,
                        sources.configMapKeys(name),
                        items,
                        "configmap references non-existent config");
    }

    private Optional<String> checkSecret(String name, List<KeyToPath> items, @Nullable Boolean optional) {
        return Boolean.TRUE.equals(optional)
                ? Optional.empty()
                : findMissingObjectOrKey(
                        "secret", name, sources.secretKeys(name), items, "references non-existent secret");
    }

    private Optional<String> findMissingObjectOrKey(
            String kind, String name, Optional<Set<String>> keys, List<KeyToPath> items, String problem) {
        return keys.isEmpty()
                ? Optional.of(notFoundMessage(kind, name))
                : items.stream()
                        .map(KeyToPath::getKey)
                        .filter(key -> !keys.get().contains(key))
                        .findFirst()
                        .map(key -> problem + " key: " + key);
    }

    /** Returns a message for the first missing source of the container's environment. */
    public Optional<String> checkEnvironment(Container container) {
        return Stream.concat(
                        container.getEnvFrom().stream().map(this::checkEnvFrom),
                        container.getEnv().stream()
                                .flatMap(variable -> Stream.ofNullable(variable.getValueFrom()))
                                .map(this::checkValueFrom))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private Optional<String> checkEnvFrom(EnvFromSource source) {
        if (source.getConfigMapRef() != null) {
            return checkConfigMap(
                    source.getConfigMapRef().getName(),
                    List.of(),
                    source.getConfigMapRef().getOptional());
        }
        return source.getSecretRef() == null
                ? Optional.empty()
                : checkSecret(
                        source.getSecretRef().getName(),
                        List.of(),
                        source.getSecretRef().getOptional());
    }

    private Optional<String> checkValueFrom(EnvVarSource source) {
        var configMapRef = source.getConfigMapKeyRef();
        if (configMapRef != null && !Boolean.TRUE.equals(configMapRef.getOptional())) {
            return checkKey(
                    "ConfigMap",
                    configMapRef.getName(),
                    configMapRef.getKey(),
                    sources.configMapKeys(configMapRef.getName()));
        }
        var secret = source.getSecretKeyRef();
        return secret == null || Boolean.TRUE.equals(secret.getOptional())
                ? Optional.empty()
                : checkKey("Secret", secret.getName(), secret.getKey(), sources.secretKeys(secret.getName()));
    }

    private Optional<String> checkKey(String kind, String name, String key, Optional<Set<String>> keys) {
        if (keys.isEmpty()) {
            return Optional.of(notFoundMessage(kind.toLowerCase(Locale.ROOT), name));
        }
        return keys.get().contains(key)
                ? Optional.empty()
                : Optional.of("couldn't find key %s in %s %s/%s".formatted(key, kind, namespace, name));
    }

    private String notFoundMessage(String kind, String name) {
        return "%s \"%s\" not found%s".formatted(kind, name, simulated && kind.equals("secret") ? SIMULATION_HINT : "");
    }
}
