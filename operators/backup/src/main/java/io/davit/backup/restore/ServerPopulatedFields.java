package io.davit.backup.restore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.content.ObjectJson;
import java.util.Iterator;
import java.util.List;
import java.util.Set;

/**
 * Removes the fields that the cluster populates: UID, resource version, timestamps, managed fields and status, and for
 * some kinds the assigned addresses, ports, nodes, volumes and tokens.
 */
final class ServerPopulatedFields {

    /** Marks a PVC until its files are restored, so that an interrupted restore can resume. */
    static final String AWAITS_FILES_ANNOTATION = "davit.io/awaits-files";

    /** Marks a new PVC until a restore has looked into its volume, which may be an existing one. */
    static final String UNINSPECTED_ANNOTATION = "davit.io/uninspected";

    /** The run whose data a PVC has received. */
    static final String RESTORED_FROM_ANNOTATION = "davit.io/restored-from";

    /** The UID of the Restore that wrote a PVC's data, which therefore does not write it again. */
    static final String RESTORED_BY_ANNOTATION = "davit.io/restored-by";

    /** The node on which a PVC's files were written. */
    static final String RESTORED_ON_NODE_ANNOTATION = "davit.io/restored-on-node";

    static final String STATUS_FIELD = "status";

    private static final String METADATA_FIELD = "metadata";
    private static final String SPEC_FIELD = "spec";
    private static final String ANNOTATIONS_FIELD = "annotations";
    private static final String LABELS_FIELD = "labels";
    private static final String TOKEN_SECRET_TYPE = "kubernetes.io/service-account-token";

    private static final Set<String> DELETION_FINALIZERS = Set.of("foregroundDeletion", "orphan");
    private static final List<String> PVC_ANNOTATIONS = List.of(
            AWAITS_FILES_ANNOTATION,
            UNINSPECTED_ANNOTATION,
            RESTORED_FROM_ANNOTATION,
            RESTORED_BY_ANNOTATION,
            RESTORED_ON_NODE_ANNOTATION,
            "pv.kubernetes.io/bind-completed",
            "pv.kubernetes.io/bound-by-controller",
            "volume.kubernetes.io/selected-node",
            "volume.kubernetes.io/storage-provisioner",
            "volume.beta.kubernetes.io/storage-provisioner");
    private static final List<String> JOB_LABELS = List.of("controller-uid", "batch.kubernetes.io/controller-uid");

    private ServerPopulatedFields() {}

    /** Removes the fields common to all objects. Owner references are restored separately. */
    static void removeCommonFields(ObjectNode object) {
        if (object.path(METADATA_FIELD) instanceof ObjectNode metadata) {
            metadata.remove(ObjectJson.SERVER_METADATA_FIELDS);
            metadata.remove("ownerReferences");
            if (metadata.path("finalizers") instanceof ArrayNode finalizers) {
                removeIf(finalizers, finalizer -> DELETION_FINALIZERS.contains(finalizer.asText()));
                removeIfEmpty(metadata, "finalizers");
            }
        }
    }

    /** Removes the fields specific to the resource. */
    static void removeResourceSpecific(String resource, ObjectNode object) {
        ObjectNode spec = object.path(SPEC_FIELD) instanceof ObjectNode found ? found : object.objectNode();
        switch (resource) {
            case "pods" -> {
                spec.remove("ephemeralContainers");
                if (!ClusterOwnedObjects.isMirrorPod(object)) {
                    spec.remove("nodeName");
                }
                removeMatchLabelKeyRequirements(spec);
            }
            case "services" -> removeAddresses(spec);
            case "persistentvolumeclaims" -> {
                spec.remove(List.of("volumeName", "dataSource", "dataSourceRef"));
                removeMetadataKeys(object, ANNOTATIONS_FIELD, PVC_ANNOTATIONS);
            }
            case "persistentvolumes" -> {
                removeMetadataKeys(object, ANNOTATIONS_FIELD, PVC_ANNOTATIONS);
                if (spec.path("claimRef") instanceof ObjectNode pvc) {
                    pvc.remove(List.of("uid", "resourceVersion"));
                }
            }
            case "jobs.batch" -> {
                if (!spec.path("manualSelector").asBoolean()) {
                    spec.remove("selector");
                    if (spec.path("template") instanceof ObjectNode template) {
                        removeMetadataKeys(template, LABELS_FIELD, JOB_LABELS);
                    }
                }
            }
            case "secrets" -> {
                if (object.path("type").asText().equals(TOKEN_SECRET_TYPE)) {
                    object.remove("data");
                    removeMetadataKeys(object, ANNOTATIONS_FIELD, List.of("kubernetes.io/service-account.uid"));
                }
            }
            default -> {
                // no resource-specific fields
            }
        }
    }

    /**
     * Removes the selector requirements that the API server derives from {@code matchLabelKeys} and {@code
     * mismatchLabelKeys}, because it rejects a new pod that already has them.
     *
     * @see <a
     *     href="https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/#matchlabelkeys">matchLabelKeys</a>
     */
    private static void removeMatchLabelKeyRequirements(ObjectNode spec) {
        for (String field : List.of("affinity", "topologySpreadConstraints")) {
            for (JsonNode term : spec.path(field).findParents("labelSelector")) {
                if (term.get("labelSelector") instanceof ObjectNode selector
                        && selector.get("matchExpressions") instanceof ArrayNode requirements) {
                    term.path("matchLabelKeys").forEach(key -> removeLastRequirement(requirements, key, "In"));
                    term.path("mismatchLabelKeys").forEach(key -> removeLastRequirement(requirements, key, "NotIn"));
                    removeIfEmpty(selector, "matchExpressions");
                }
            }
        }
    }

    private static void removeLastRequirement(ArrayNode requirements, JsonNode key, String operator) {
        for (int i = requirements.size() - 1; i >= 0; i--) {
            JsonNode each = requirements.get(i);
            if (each.path("key").equals(key)
                    && each.path("operator").asText().equals(operator)
                    && each.path("values").size() == 1) {
                requirements.remove(i);
                return;
            }
        }
    }

    /** Copies the annotations that record a live PVC's binding and the state of its data. */
    static void copyPvcAnnotations(JsonNode live, ObjectNode pvc) {
        JsonNode annotations = live.path(METADATA_FIELD).path(ANNOTATIONS_FIELD);
        PVC_ANNOTATIONS.stream()
                .filter(annotations::has)
                .forEach(key -> pvc.withObject("/metadata/annotations").set(key, annotations.get(key)));
    }

    /** Removes the addresses and ports assigned to a Service. */
    static void removeAddresses(ObjectNode spec) {
        removeClusterIps(spec);
        spec.remove("healthCheckNodePort");
        spec.path("ports").forEach(port -> ((ObjectNode) port).remove("nodePort"));
    }

    static void removeClusterIps(ObjectNode spec) {
        if (!spec.path("clusterIP").asText().equals("None")) {
            spec.remove(List.of("clusterIP", "clusterIPs"));
        }
    }

    private static void removeMetadataKeys(ObjectNode object, String map, List<String> keys) {
        if (object.path(METADATA_FIELD) instanceof ObjectNode metadata
                && metadata.path(map) instanceof ObjectNode values) {
            values.remove(keys);
            removeIfEmpty(metadata, map);
        }
    }

    private static void removeIfEmpty(ObjectNode object, String field) {
        if (object.path(field).isEmpty()) {
            object.remove(field);
        }
    }

    private static void removeIf(ArrayNode all, java.util.function.Predicate<JsonNode> filter) {
        for (Iterator<JsonNode> each = all.iterator(); each.hasNext(); ) {
            if (filter.test(each.next())) {
                each.remove();
            }
        }
    }
}
