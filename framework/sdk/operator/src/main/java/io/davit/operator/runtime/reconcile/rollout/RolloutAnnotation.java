package io.davit.operator.runtime.reconcile.rollout;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Phase;
import io.davit.operator.runtime.reconcile.step.Annotations;
import io.davit.operator.runtime.state.StateAnnotation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the {@link RolloutState} as JSON in the annotation {@code <operator>/rollout-state}. It includes the resource's
 * UID, so that a copied or restored resource takes no part in the rollout of the original.
 */
record RolloutAnnotation(String operatorName) {

    private static final Logger LOG = LoggerFactory.getLogger(RolloutAnnotation.class);
    private static final ObjectMapper MAPPER = new ObjectMapper();

    /** Returns empty also for a malformed value, because the state can be rebuilt from the live objects. */
    Optional<RolloutState> read(HasMetadata resource) {
        String text = Annotations.get(resource, key()).orElse(null);
        if (text == null) {
            return Optional.empty();
        }
        try {
            JsonNode json = MAPPER.readTree(text);
            return json.path("uid").asText().equals(resource.getMetadata().getUid())
                    ? Optional.of(parse(json))
                    : Optional.empty();
        } catch (JsonProcessingException | IllegalArgumentException | DateTimeException e) {
            LOG.debug("Ignoring the annotation {} of {}: {}", key(), Key.of(resource), e.getMessage());
            return Optional.empty();
        }
    }

    private static RolloutState parse(JsonNode json) {
        Map<String, String> digests = new HashMap<>();
        json.path("objects").forEachEntry((name, digest) -> digests.put(name, digest.asText()));
        return new RolloutState(
                Phase.valueOf(json.path("phase").asText()),
                json.path("generation").asLong(),
                digests,
                json.path("revision").asText(),
                json.path("previousRevision").asText(),
                json.has("since") ? parseTime(json.path("since")) : Instant.EPOCH,
                json.path("wasReady").asBoolean(true),
                json.has("readySince") ? parseTime(json.path("readySince")) : null);
    }

    /** Rejects the extreme years, for which adding a duration would throw in the reconciliations of other resources. */
    private static Instant parseTime(JsonNode text) {
        return OffsetDateTime.parse(text.asText()).toInstant();
    }

    /** Returns the merge patch that stores the state, unless the resource has changed since it was read. */
    ObjectNode toPatch(HasMetadata resource, RolloutState state, boolean removesRequest) {
        ObjectNode patch = MAPPER.createObjectNode();
        ObjectNode annotations = patch.putObject("metadata")
                .put("resourceVersion", resource.getMetadata().getResourceVersion())
                .putObject("annotations")
                .put(key(), toJson(resource, state));
        if (removesRequest) {
            annotations.putNull(Request.ANNOTATION);
        }
        return patch;
    }

    private static String toJson(HasMetadata resource, RolloutState state) {
        ObjectNode json = MAPPER.createObjectNode()
                .put("uid", resource.getMetadata().getUid())
                .put("phase", state.phase().name())
                .put("generation", state.generation());
        if (state.phase() != Phase.SETTLED) {
            json.put("since", state.since().toString()).put("wasReady", state.wasReady());
        }
        if (state.readySince() instanceof Instant readySince) {
            json.put("readySince", readySince.toString());
        }
        json.put("revision", state.revision()).put("previousRevision", state.previousRevision());
        new TreeMap<>(state.digests()).forEach(json.putObject("objects")::put);
        return json.toString();
    }

    private String key() {
        return operatorName + StateAnnotation.ROLLOUT_STATE_SUFFIX;
    }
}
