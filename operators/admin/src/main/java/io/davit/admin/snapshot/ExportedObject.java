package io.davit.admin.snapshot;

import io.davit.model.json.Json;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Prepares a stored object for {@code kubectl apply} by removing the server-populated fields, which would be rejected
 * or ignored.
 */
public final class ExportedObject {

    private static final List<String> SERVER_POPULATED_FIELDS = List.of(
            "creationTimestamp",
            "deletionGracePeriodSeconds",
            "deletionTimestamp",
            "generation",
            "managedFields",
            "resourceVersion",
            "selfLink",
            "uid",
            // Recreated owners have new UIDs, so the garbage collector would delete the object immediately.
            "ownerReferences");
    private static final List<String> GENERATED_ANNOTATIONS =
            List.of("kubectl.kubernetes.io/last-applied-configuration", "deployment.kubernetes.io/revision");
    private static final List<String> JOB_CONTROLLER_UID_LABELS =
            List.of("controller-uid", "batch.kubernetes.io/controller-uid");

    /** Deliberately invalid base64, so that it cannot be applied by mistake. */
    private static final String REDACTED_VALUE = "(hidden)";

    private ExportedObject() {}

    /**
     * @param redactSecrets whether to redact Secret values
     */
    public static ObjectNode export(ObjectName name, ObjectNode stored, boolean redactSecrets) {
        ObjectNode plain = stored.deepCopy();
        plain.remove("status");
        if (plain.get("metadata") instanceof ObjectNode metadata) {
            metadata.remove(SERVER_POPULATED_FIELDS);
            removeMapKeys(metadata, "annotations", GENERATED_ANNOTATIONS);
        }
        if (plain.get("spec") instanceof ObjectNode spec) {
            removeAllocatedFields(name, spec);
        }
        if (redactSecrets && name.isSecret()) {
            redact(plain, "data");
            redact(plain, "stringData");
        }
        return plain;
    }

    /** Removes allocated values such as cluster IPs, which another object may hold by now. */
    private static void removeAllocatedFields(ObjectName name, ObjectNode spec) {
        switch (name.resource().toString()) {
            case "pods" -> spec.remove("nodeName");
            case "services" -> {
                if (!spec.path("clusterIP").asString("").equals("None")) {
                    spec.remove(List.of("clusterIP", "clusterIPs"));
                }
                spec.remove("healthCheckNodePort");
                for (JsonNode port : spec.path("ports")) {
                    if (port instanceof ObjectNode object) {
                        object.remove("nodePort");
                    }
                }
            }
            case "jobs.batch" -> {
                if (!spec.path("manualSelector").asBoolean(false)) {
                    spec.remove("selector");
                    if (spec.path("template").path("metadata") instanceof ObjectNode metadata) {
                        removeMapKeys(metadata, "labels", JOB_CONTROLLER_UID_LABELS);
                    }
                }
            }
            default -> {
                // nothing was allocated
            }
        }
    }

    private static void removeMapKeys(ObjectNode object, String map, List<String> keys) {
        if (object.get(map) instanceof ObjectNode values) {
            values.remove(keys);
            if (values.isEmpty()) {
                object.remove(map);
            }
        }
    }

    private static void redact(ObjectNode secret, String map) {
        if (secret.get(map) instanceof ObjectNode values) {
            ObjectNode hidden = Json.object();
            values.propertyNames().forEach(key -> hidden.put(key, REDACTED_VALUE));
            secret.set(map, hidden);
        }
    }
}
