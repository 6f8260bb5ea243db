package io.davit.test.lifecycle;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.runtime.state.StateAnnotation;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;

/** A resource's rollout state, read without the runtime's classes. It is empty if the resource has none of its own. */
record RolloutRecord(StoredObject resource, JsonNode json) {
    static final String RELEASE = "release";
    private static final ObjectMapper MAPPER = new ObjectMapper();

    static RolloutRecord of(OperatorPlan plan, StoredObject resource) {
        try {
            JsonNode json = MAPPER.readTree(resource.annotations()
                    .path(plan.name() + StateAnnotation.ROLLOUT_STATE_SUFFIX)
                    .asText());
            return new RolloutRecord(
                    resource, json.path("uid").asText().equals(resource.uid()) ? json : MAPPER.missingNode());
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    String name() {
        return resource.namespace() + "/" + resource.name();
    }

    boolean exists() {
        return !json.isMissingNode();
    }

    List<String> turns() {
        return json.path("turns").propertyStream().map(Map.Entry::getKey).toList();
    }

    List<String> awaitedCauses() {
        return json.at("/waiting/causes").valueStream().map(JsonNode::asText).toList();
    }

    boolean onlyWaits() {
        return json.has("waiting") && turns().isEmpty();
    }

    boolean wasReadyBefore(String cause) {
        return json.path("turns").path(cause).path("wasReady").asBoolean();
    }

    boolean hasFailed(String cause) {
        return json.path("turns").path(cause).path("phase").asText().equals("FAILED");
    }

    boolean holdsEdit() {
        return json.at("/waiting/edit").asBoolean();
    }

    boolean needsRepair() {
        return json.at("/waiting/need").asText().equals("REPAIR_OR_FAILOVER");
    }

    boolean isRequested(String value) {
        return resource.annotations().path(Surroundings.ROLLOUT).asText().equals(value);
    }
}
