package io.davit.backup.recovery;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.content.ObjectPath;
import io.davit.locations.BackupException;
import io.davit.locations.FailureCause;
import io.davit.operator.Resources;
import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;

/** Sends the writes of a recovery as dry runs, because admission may deny what RBAC allows. */
final class DryRuns {

    private static final String QUERY = "?dryRun=All&fieldManager=" + Recovery.FIELD_MANAGER;

    private DryRuns() {}

    /**
     * Returns the object as the cluster would store it.
     *
     * @param remedy is appended to the cause of a rejection
     */
    static JsonNode apply(ClusterClient api, HasMetadata object, String remedy) {
        return send(api, object, "&force=true", "application/apply-patch+yaml", api.toTree(object), remedy);
    }

    static void merge(ClusterClient api, HasMetadata object, ObjectNode patch) {
        send(api, object, "", "application/merge-patch+json", patch, "");
    }

    private static JsonNode send(
            ClusterClient api, HasMetadata object, String options, String contentType, JsonNode body, String remedy) {
        ObjectPath path = ObjectPath.of(object);
        try {
            return api.send("PATCH", path.url() + QUERY + options, contentType, body, ObjectNode.class);
        } catch (KubernetesClientException e) {
            throw new BackupException(
                    "NotAllowed",
                    "the recovery was not started, because it cannot write %s: %s%s"
                            .formatted(Resources.describe(object), FailureCause.describe(e), remedy),
                    e);
        }
    }
}
