package io.davit.backup.recovery;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.content.DataPath;
import io.davit.backup.content.ObjectJson;
import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.List;

/** A ConfigMap that tells the next attempt of a recovery what the user has approved, and which dumps are restored. */
final class RecoveryRecord {

    private static final String DATA_KEY = "state.json";
    private static final String APPROVED = "approved";

    private final ClusterClient api;
    private final ObjectMeta metadata;
    private final ObjectNode states;

    RecoveryRecord(ClusterClient api, ObjectMeta metadata) {
        this.api = api;
        this.metadata = metadata;
        this.states = ObjectJson.read(
                metadata.getName(),
                api.get(ConfigMap.class, metadata.getNamespace(), metadata.getName())
                        .map(record -> record.getData().get(DATA_KEY))
                        .orElse("{}")
                        .getBytes(UTF_8));
    }

    boolean isApproved(DataPath path) {
        return states.path(path.toString()).asText().equals(APPROVED);
    }

    boolean isRestored(DataPath dump) {
        return states.path(dump.toString()).asText().equals(restoredState(dump));
    }

    void approve(List<DataPath> paths) {
        paths.forEach(path -> states.put(path.toString(), APPROVED));
        save();
    }

    /** Withdraws approvals, because the applications may write data before the next attempt. */
    void withdraw(List<DataPath> paths) {
        paths.stream().filter(this::isApproved).forEach(path -> states.remove(path.toString()));
        save();
    }

    void markRestored(DataPath dump) {
        if (isApproved(dump)) {
            states.put(dump.toString(), restoredState(dump));
            save();
        }
    }

    /** Includes the UID of the namespace, which may be lost again. */
    private String restoredState(DataPath dump) {
        return "restored into "
                + api.get(Namespace.class, null, dump.namespace())
                        .map(namespace -> namespace.getMetadata().getUid())
                        .orElse("");
    }

    private void save() {
        api.apply(
                new ConfigMapBuilder()
                        .withMetadata(metadata)
                        .addToData(DATA_KEY, states.toString())
                        .build(),
                Recovery.FIELD_MANAGER);
    }
}
