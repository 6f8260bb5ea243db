package io.davit.test;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Replaces objects with what a restore from a backup yields: the same content and status, a new UID, and no owner references or managed fields.
 *
 * @param backedUpObjects the objects as they were, oldest first
 */
record RestoredDependents(GenericResourceClient genericClient, List<GenericKubernetesResource> backedUpObjects) {

    private static final PatchContext MERGE_PATCH_CONTEXT = PatchContext.of(PatchType.JSON_MERGE);
    private static final List<String> JOB_UID_LABELS = List.of("controller-uid", "batch.kubernetes.io/controller-uid");

    /** Call while the operators are down. */
    static RestoredDependents restore(GenericResourceClient objects, List<ObjectRef> dependents) {
        RestoredDependents restored = new RestoredDependents(
                objects,
                dependents.stream()
                        .flatMap(objectRef ->
                                Stream.ofNullable(objects.resource(objectRef).get()))
                        .filter(object -> !object.isMarkedForDeletion())
                        .toList());
        restored.backedUpObjects.reversed().forEach(restored::delete);
        restored.backedUpObjects.forEach(restored::create);
        return restored;
    }

    /** @throws AssertionError if the operators have replaced the data of a restored Secret, such as a generated password */
    void verifySecretDataUnchanged() {
        for (GenericKubernetesResource before : backedUpObjects) {
            GenericKubernetesResource current = hasKind(before, "v1", "Secret")
                    ? genericClient.resource(ObjectRef.of(before)).get()
                    : null;
            if (current != null && !Objects.equals(before.get("data"), current.get("data"))) {
                throw new AssertionError("the operators replaced the data of the restored " + ObjectRef.of(before));
            }
        }
    }

    private void delete(GenericKubernetesResource object) {
        var resource = genericClient.resource(ObjectRef.of(object));
        if (hasKind(object, "v1", "Namespace")) {
            // Its content would be deleted with it, so it only loses its owners.
            resource.patch(MERGE_PATCH_CONTEXT, "{\"metadata\":{\"ownerReferences\":null}}");
            return;
        }
        resource.withGracePeriod(0).delete();
        if (!object.getFinalizers().isEmpty()) {
            patchIfFound(ObjectRef.of(object), "", "{\"metadata\":{\"finalizers\":null}}");
        }
        resource.waitUntilCondition(
                Objects::isNull, SharedCluster.get().timeout().toMillis(), TimeUnit.MILLISECONDS);
    }

    private void create(GenericKubernetesResource object) {
        if (hasKind(object, "v1", "Namespace")) {
            return;
        }
        ObjectNode copy = genericClient.serialization().convertValue(object, ObjectNode.class);
        copy.withObjectProperty("metadata").retain("name", "namespace", "labels", "annotations", "finalizers");
        if (hasKind(object, "batch/v1", "Job")
                && !copy.at("/spec/manualSelector").asBoolean()) {
            // The API server derives these from the new UID.
            copy.withObjectProperty("spec").remove("selector");
            copy.withObject("/metadata/labels").remove(JOB_UID_LABELS);
            copy.withObject("/spec/template/metadata/labels").remove(JOB_UID_LABELS);
        }
        if (copy.at("/spec/claimRef") instanceof ObjectNode claimRef && hasKind(object, "v1", "PersistentVolume")) {
            claimRef.remove(List.of("uid", "resourceVersion"));
        }
        JsonNode status = copy.get("status");
        ObjectRef objectRef = ObjectRef.of(object);
        GenericKubernetesResource created = genericClient
                .resources(objectRef.apiVersion(), objectRef.kind(), objectRef.namespace())
                .resource(genericClient.serialization().convertValue(copy, GenericKubernetesResource.class))
                .create();
        if (status instanceof ObjectNode fields && !fields.isEmpty()) {
            if (fields.has("observedGeneration")) {
                fields.put("observedGeneration", created.getMetadata().getGeneration());
            }
            patchIfFound(objectRef, "status", genericClient.serialization().asJson(Map.of("status", fields)));
        }
    }

    /** The object may be gone, and its kind may lack the subresource. */
    private void patchIfFound(ObjectRef objectRef, String subresource, String patch) {
        try {
            if (subresource.isEmpty()) {
                genericClient.resource(objectRef).patch(MERGE_PATCH_CONTEXT, patch);
            } else {
                genericClient.resource(objectRef).subresource(subresource).patch(MERGE_PATCH_CONTEXT, patch);
            }
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                throw e;
            }
        }
    }

    private static boolean hasKind(GenericKubernetesResource object, String apiVersion, String kind) {
        return object.getApiVersion().equals(apiVersion) && object.getKind().equals(kind);
    }
}
