package io.davit.operator.runtime.reconcile.disruption;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Digest;
import io.davit.operator.runtime.apply.DesiredObject;
import io.davit.operator.runtime.reconcile.step.Permit;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a guarded method has asked for in one reconciliation. */
record DesiredMembers(Permit permit, Map<Key, Item> items) {

    static final DesiredMembers UNKNOWN = new DesiredMembers(Permit.NOTHING, Map.of());

    /** @param stamped the object with its revision, if it is a member itself */
    record Item(DesiredObject<?> desired, HasMetadata stamped) {
        DesiredObject<?> basedOn(@Nullable HasMetadata live) {
            return desired.basedOn(live, stamped);
        }
    }

    boolean isKnown() {
        return permit != Permit.NOTHING;
    }

    /** Returns a digest of the objects' names, specs and configuration; empty if they are unknown, or stay as they are. */
    Optional<String> revision(ApiClient api, String operatorName) {
        if (!isKnown()
                || items.values().stream().anyMatch(item -> item.desired().isPreviousResult())) {
            return Optional.empty();
        }
        ObjectNode content = JsonNodeFactory.instance.objectNode();
        items.forEach((key, item) -> {
            ObjectNode object = api.tree(item.desired().object());
            content.putArray(key.toString())
                    .add(object.withObjectProperty("spec"))
                    .add(object.at("/metadata/annotations")
                            .path(operatorName + "/checksum")
                            .asText());
        });
        return Optional.of(HexFormat.of().toHexDigits(Digest.compute(content)));
    }
}
