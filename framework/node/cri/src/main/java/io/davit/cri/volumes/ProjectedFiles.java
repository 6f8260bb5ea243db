package io.davit.cri.volumes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.davit.cri.linux.NodeException;
import io.davit.cri.volumes.AtomicWriter.FileContent;
import io.davit.kubelet.configuration.DownwardApi;
import io.fabric8.kubernetes.api.model.ConfigMapProjection;
import io.fabric8.kubernetes.api.model.ConfigMapVolumeSource;
import io.fabric8.kubernetes.api.model.DownwardAPIProjection;
import io.fabric8.kubernetes.api.model.DownwardAPIVolumeFile;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ProjectedVolumeSource;
import io.fabric8.kubernetes.api.model.ProjectedVolumeSourceBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.SecretProjection;
import io.fabric8.kubernetes.api.model.SecretVolumeSource;
import io.fabric8.kubernetes.api.model.ServiceAccountTokenProjection;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeProjection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The files of a volume whose contents come from the API: ConfigMap, Secret, downward API or projected. */
final class ProjectedFiles {

    private static final int DEFAULT_FILE_MODE = 0644;

    private final Pod pod;
    private final VolumeSourceCache sourceCache;
    private final Function<ServiceAccountTokenProjection, String> tokenProvider;
    private final Map<String, Quantity> allocatable;

    ProjectedFiles(
            Pod pod,
            VolumeSourceCache sourceCache,
            Function<ServiceAccountTokenProjection, String> tokenProvider,
            Map<String, Quantity> allocatable) {
        this.pod = pod;
        this.sourceCache = sourceCache;
        this.tokenProvider = tokenProvider;
        this.allocatable = allocatable;
    }

    /** Returns the volume as a projected volume, or empty if it is of another type. */
    static Optional<ProjectedVolumeSource> asProjectedVolume(Volume volume) {
        VolumeProjection single = new VolumeProjection();
        Integer mode;
        if (volume.getConfigMap() != null) {
            ConfigMapVolumeSource source = volume.getConfigMap();
            single.setConfigMap(new ConfigMapProjection(source.getItems(), source.getName(), source.getOptional()));
            mode = source.getDefaultMode();
        } else if (volume.getSecret() != null) {
            SecretVolumeSource source = volume.getSecret();
            single.setSecret(new SecretProjection(source.getItems(), source.getSecretName(), source.getOptional()));
            mode = source.getDefaultMode();
        } else if (volume.getDownwardAPI() != null) {
            single.setDownwardAPI(
                    new DownwardAPIProjection(volume.getDownwardAPI().getItems()));
            mode = volume.getDownwardAPI().getDefaultMode();
        } else {
            return Optional.ofNullable(volume.getProjected());
        }
        return Optional.of(new ProjectedVolumeSourceBuilder()
                .withDefaultMode(mode)
                .withSources(single)
                .build());
    }

    /** Returns the volume's files by path. */
    Map<String, FileContent> collectFiles(ProjectedVolumeSource volume) {
        int mode = Objects.requireNonNullElse(volume.getDefaultMode(), DEFAULT_FILE_MODE);
        String namespace = pod.getMetadata().getNamespace();
        Map<String, FileContent> files = new TreeMap<>();
        for (VolumeProjection source : volume.getSources()) {
            if (source.getConfigMap() != null) {
                ConfigMapProjection map = source.getConfigMap();
                files.putAll(projectKeys(
                        "configmap",
                        map.getName(),
                        sourceCache.getConfigMapData(namespace, map.getName()),
                        map.getItems(),
                        map.getOptional(),
                        mode));
            } else if (source.getSecret() != null) {
                SecretProjection secret = source.getSecret();
                files.putAll(projectKeys(
                        "secret",
                        secret.getName(),
                        sourceCache.getSecretData(namespace, secret.getName()),
                        secret.getItems(),
                        secret.getOptional(),
                        mode));
            } else if (source.getDownwardAPI() != null) {
                for (DownwardAPIVolumeFile item : source.getDownwardAPI().getItems()) {
                    files.put(
                            item.getPath(),
                            FileContent.of(
                                    downwardApiValue(item).getBytes(UTF_8),
                                    Objects.requireNonNullElse(item.getMode(), mode)));
                }
            } else if (source.getServiceAccountToken() != null) {
                ServiceAccountTokenProjection token = source.getServiceAccountToken();
                files.put(
                        token.getPath(),
                        FileContent.of(tokenProvider.apply(token).getBytes(UTF_8), mode));
            } else {
                throw new NodeException("only configMap, secret, downwardAPI and serviceAccountToken can be projected");
            }
        }
        return files;
    }

    private String downwardApiValue(DownwardAPIVolumeFile item) {
        return item.getFieldRef() != null
                ? Objects.requireNonNullElse(
                        DownwardApi.resolveFieldRef(pod, item.getFieldRef().getFieldPath()), "")
                : DownwardApi.resolveResourceFieldRef(
                        pod, pod.getSpec().getContainers().getFirst(), item.getResourceFieldRef(), allocatable);
    }

    private static Map<String, FileContent> projectKeys(
            String kind,
            String name,
            Optional<Map<String, byte[]>> found,
            List<KeyToPath> items,
            @Nullable Boolean optional,
            int mode) {
        boolean required = !Boolean.TRUE.equals(optional);
        if (found.isEmpty() && required) {
            throw new NodeException("%s \"%s\" not found".formatted(kind, name));
        }
        Map<String, byte[]> data = found.orElse(Map.of());
        Map<String, FileContent> files = new HashMap<>();
        if (items.isEmpty()) {
            data.forEach((key, value) -> files.put(key, FileContent.of(value, mode)));
        }
        for (KeyToPath item : items) {
            byte[] value = data.get(item.getKey());
            if (value != null) {
                files.put(item.getPath(), FileContent.of(value, Objects.requireNonNullElse(item.getMode(), mode)));
            } else if (required) {
                throw new NodeException("%s \"%s\" has no key %s".formatted(kind, name, item.getKey()));
            }
        }
        return files;
    }
}
