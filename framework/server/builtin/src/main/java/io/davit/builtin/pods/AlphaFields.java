package io.davit.builtin.pods;

import io.davit.builtin.rules.Defaulting;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Drops the fields of disabled feature gates, unless the existing object already uses them.
 *
 * @see <a href="https://kubernetes.io/docs/reference/command-line-tools-reference/feature-gates/">Feature gates</a>
 */
public final class AlphaFields {

    private static final String PROJECTED_SOURCES_PATH = "volumes.projected.sources.";

    /** The field paths of each feature. The paths in one list are kept or dropped together. */
    private static final List<List<String>> DISABLED_SPEC_FIELDS = List.of(
            List.of("schedulingGroup"),
            List.of(PROJECTED_SOURCES_PATH + "clusterTrustBundle"),
            List.of(PROJECTED_SOURCES_PATH + "podCertificate"),
            List.of(
                    "containers.lifecycle.stopSignal",
                    "initContainers.lifecycle.stopSignal",
                    "ephemeralContainers.lifecycle.stopSignal"));

    private static final List<List<String>> DISABLED_STATUS_FIELDS = List.of(
            List.of("nodeAllocatableResourceClaimStatuses"),
            List.of(
                    "containerStatuses.volumeMounts.volumeStatus",
                    "initContainerStatuses.volumeMounts.volumeStatus",
                    "ephemeralContainerStatuses.volumeMounts.volumeStatus"));

    private AlphaFields() {}

    /**
     * @param owner the pod or pod template that contains the {@code spec}; null if there is none
     */
    public static void dropFromSpec(@Nullable ObjectNode owner, @Nullable ObjectNode old) {
        ObjectNode spec = Defaulting.objectOrNull(owner, "spec");
        List<ObjectNode> signalled = new ArrayList<>();
        for (String list : List.of("containers", "initContainers", "ephemeralContainers")) {
            Defaulting.objectsInList(spec, list).stream()
                    .filter(container -> container.path("lifecycle").hasNonNull("stopSignal"))
                    .forEach(signalled::add);
        }
        dropDisabledFieldsUnlessInUse(DISABLED_SPEC_FIELDS, spec, Defaulting.objectOrNull(old, "spec"));
        signalled.stream()
                .filter(container -> container.path("lifecycle").isEmpty())
                .forEach(container -> container.remove("lifecycle"));
    }

    /** Drops the disabled fields from a workload's pod template. */
    public static void dropFromTemplate(ObjectNode workload, @Nullable ObjectNode old) {
        dropFromSpec(findPodTemplate(workload), findPodTemplate(old));
    }

    static void dropFromStatus(ObjectNode pod, ObjectNode old) {
        dropDisabledFieldsUnlessInUse(
                DISABLED_STATUS_FIELDS, Defaulting.objectOrNull(pod, "status"), Defaulting.objectOrNull(old, "status"));
    }

    private static @Nullable ObjectNode findPodTemplate(@Nullable ObjectNode workload) {
        return Defaulting.objectOrNull(Defaulting.objectOrNull(workload, "spec"), "template");
    }

    private static void dropDisabledFieldsUnlessInUse(
            List<List<String>> features, @Nullable ObjectNode root, @Nullable ObjectNode old) {
        for (List<String> paths : features) {
            if (paths.stream().allMatch(path -> findObjectsWithField(old, path).isEmpty())) {
                paths.forEach(path -> findObjectsWithField(root, path)
                        .forEach(owner -> owner.remove(path.substring(path.lastIndexOf('.') + 1))));
            }
        }
    }

    /** Returns the objects that have a value at the last segment of the path. */
    private static List<ObjectNode> findObjectsWithField(@Nullable ObjectNode root, String path) {
        List<ObjectNode> found = new ArrayList<>();
        if (root != null) {
            collectObjectsWithField(root, path, found);
        }
        return found;
    }

    private static void collectObjectsWithField(JsonNode node, String path, List<ObjectNode> found) {
        if (node.isArray()) {
            node.forEach(each -> collectObjectsWithField(each, path, found));
        } else if (node instanceof ObjectNode object) {
            int dot = path.indexOf('.');
            if (dot >= 0) {
                collectObjectsWithField(object.path(path.substring(0, dot)), path.substring(dot + 1), found);
            } else if (object.hasNonNull(path)) {
                found.add(object);
            }
        }
    }
}
