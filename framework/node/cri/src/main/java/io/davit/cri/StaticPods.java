package io.davit.cri;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.davit.model.internal.TextDecoder;
import io.davit.model.text.YamlTabs;
import io.davit.operator.controller.Cluster;
import io.davit.operator.runtime.api.Kind;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Toleration;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains a mirror pod for each manifest in a directory. The agent runs mirror pods like any other pod.
 *
 * @see <a href="https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/">Static pods</a>
 */
final class StaticPods {

    private static final Logger LOG = LoggerFactory.getLogger(StaticPods.class);
    private static final String MIRROR_ANNOTATION = "kubernetes.io/config.mirror";
    private static final String FILE_ANNOTATION = "davit.io/static-pod-file";

    private final Cluster cluster;
    private final Path manifestDirectory;

    /** The last error for each file, so that it is logged only once. */
    private final Map<String, String> lastErrorByFile = new HashMap<>();

    StaticPods(Cluster cluster, Path manifestDirectory) {
        this.cluster = cluster;
        this.manifestDirectory = manifestDirectory;
    }

    /** Syncs the mirror pods with the manifests. An unreadable file leaves its pod unchanged. */
    void sync(Node node, List<Pod> nodePods) throws IOException {
        Map<String, Pod> mirrors = new HashMap<>();
        nodePods.stream()
                .filter(pod ->
                        getAnnotation(pod, FILE_ANNOTATION) != null && getAnnotation(pod, MIRROR_ANNOTATION) != null)
                .forEach(pod -> mirrors.put(getAnnotation(pod, FILE_ANNOTATION), pod));
        try (DirectoryStream<Path> files = Files.newDirectoryStream(manifestDirectory, "[!.]*.{yaml,yml,json}")) {
            for (Path file : files) {
                String name = file.getFileName().toString();
                try {
                    sync(mirrors.remove(name), readManifest(file, node));
                    lastErrorByFile.remove(name);
                } catch (IOException | RuntimeException e) {
                    String error = String.valueOf(e.getMessage());
                    if (!error.equals(lastErrorByFile.put(name, error))) {
                        LOG.warn("The static pod {} cannot be used: {}", file, error);
                    }
                }
            }
        }
        mirrors.values().forEach(this::deleteMirrorPod);
    }

    private void sync(@Nullable Pod existing, Pod desired) {
        if (existing == null) {
            cluster.api()
                    .send(
                            "POST",
                            Kind.of(Pod.class).path(desired.getMetadata().getNamespace()) + "?fieldManager=kubelet",
                            "application/json",
                            desired);
        } else if (!Objects.equals(
                getAnnotation(existing, MIRROR_ANNOTATION), getAnnotation(desired, MIRROR_ANNOTATION))) {
            deleteMirrorPod(existing);
        }
    }

    private void deleteMirrorPod(Pod mirror) {
        if (mirror.getMetadata().getDeletionTimestamp() == null) {
            cluster.api().delete(mirror);
        }
    }

    private Pod readManifest(Path file, Node node) throws IOException {
        String text = TextDecoder.read(file).replace("\r\n", "\n");
        Object parsed = cluster.client().getKubernetesSerialization().unmarshal(YamlTabs.toSpaces(text));
        if (!(parsed instanceof Pod pod)
                || pod.getMetadata() == null
                || pod.getMetadata().getName() == null
                || pod.getSpec() == null) {
            throw new IOException("it must contain one Pod with a name and a spec");
        }
        String name = node.getMetadata().getName();
        String hash = UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString().replace("-", "");
        return new PodBuilder(pod)
                .editMetadata()
                .withName(pod.getMetadata().getName() + "-" + name)
                .withNamespace(Objects.requireNonNullElse(pod.getMetadata().getNamespace(), "default"))
                .addToAnnotations(Map.of(
                        MIRROR_ANNOTATION,
                        hash,
                        "kubernetes.io/config.hash",
                        hash,
                        "kubernetes.io/config.source",
                        "file",
                        FILE_ANNOTATION,
                        file.getFileName().toString()))
                .withOwnerReferences(new OwnerReference(
                        "v1", null, true, "Node", name, node.getMetadata().getUid()))
                .endMetadata()
                .editSpec()
                .withNodeName(name)
                .addToTolerations(new Toleration("NoExecute", null, "Exists", null, null))
                .endSpec()
                .build();
    }

    private static @Nullable String getAnnotation(Pod pod, String name) {
        return pod.getMetadata().getAnnotations().get(name);
    }
}
