package io.davit.operator.runtime.reconcile.rollout;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Applied;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Held;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Need;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Phase;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Turn;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Version;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Wait;
import io.davit.operator.runtime.reconcile.step.Annotations;
import io.davit.operator.runtime.state.StateAnnotation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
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
        Applied applied = new Applied(
                parseInputs(json),
                parseMap(json.path("objects"), JsonNode::asText),
                parseMap(json.path("replicas"), JsonNode::asInt),
                json.path("revision").asText());
        Version previous = new Version(
                json.path("previousRelease").asText(),
                json.path("previousRevision").asText());
        if (!json.has("release")) {
            return parseWithoutCauses(json, applied, previous);
        }
        return new RolloutState(
                applied,
                previous,
                json.path("provenRelease").asText(),
                parseMap(json.path("turns"), RolloutAnnotation::parseTurn),
                json.has("waiting") ? parseWait(json.path("waiting"), parseSet(json.at("/waiting/causes"))) : null);
    }

    /** Release c958256b had a single rollout, and kept the former revision until an update had ended. */
    private static RolloutState parseWithoutCauses(JsonNode json, Applied applied, Version previous) {
        Version before = new Version("", applied.revision());
        return switch (json.path("phase").asText()) {
            case "SETTLED" -> new RolloutState(applied, previous, "", Map.of(), null);
            case "UNPACED" -> new RolloutState(applied, before, "", Map.of(), null);
            case "UPDATING", "FAILED" ->
                new RolloutState(applied, before, "", Map.of(RolloutState.RELEASE, parseTurn(json)), null);
            case "PENDING", "STARTING" ->
                new RolloutState(applied, previous, "", Map.of(), parseWait(json, Set.of(RolloutState.RELEASE)));
            default -> throw new IllegalArgumentException("unknown phase");
        };
    }

    private static Inputs parseInputs(JsonNode json) {
        return new Inputs(
                json.path("release").asText(),
                json.path("generation").asLong(),
                json.path("spec").asText(),
                json.path("metadata").asText(),
                parseMap(json.path("related"), JsonNode::asText));
    }

    private static Turn parseTurn(JsonNode json) {
        return new Turn(
                parseTime(json.path("since")),
                json.path("wasReady").asBoolean(),
                json.has("readySince") ? parseTime(json.path("readySince")) : null,
                Phase.valueOf(json.path("phase").asText()) == Phase.FAILED);
    }

    private static Wait parseWait(JsonNode json, Set<String> causes) {
        Held held = new Held(
                causes,
                parseInputs(json),
                parseSet(json.path("methods")),
                parseMap(json.path("held"), JsonNode::asText),
                json.path("edit").asBoolean(),
                Need.valueOf(json.path("need").asText("NONE")));
        return new Wait(
                held,
                parseTime(json.path("since")),
                json.path("wasReady").asBoolean(),
                Phase.valueOf(json.path("phase").asText()) == Phase.STARTING);
    }

    private static <V> Map<String, V> parseMap(JsonNode json, Function<JsonNode, V> parser) {
        Map<String, V> values = new TreeMap<>();
        json.forEachEntry((name, value) -> values.put(name, parser.apply(value)));
        return values;
    }

    private static Set<String> parseSet(JsonNode json) {
        return json.valueStream().map(JsonNode::asText).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Rejects the extreme years, for which adding a duration would throw in the reconciliations of other resources. */
    private static Instant parseTime(JsonNode text) {
        return OffsetDateTime.parse(text.asText()).toInstant();
    }

    /** Returns the merge patch that stores the state. */
    ObjectNode toPatch(HasMetadata resource, RolloutState state, boolean removesRequest) {
        ObjectNode patch = MAPPER.createObjectNode();
        ObjectNode annotations =
                patch.putObject("metadata").putObject("annotations").put(key(), toJson(resource, state));

        if (removesRequest) {
            annotations.putNull(Request.ANNOTATION);
        }
        return patch;
    }

    /** The top level also has what release c958256b needs to continue after a rollback. */
    private static String toJson(HasMetadata resource, RolloutState state) {
        ObjectNode json = MAPPER.createObjectNode()
                .put("uid", resource.getMetadata().getUid())
                .put("phase", state.phase().name());
        write(state.applied().inputs(), json);
        json.put("revision", state.applied().revision())
                .put("previousRelease", state.previous().release())
                .put("previousRevision", state.previous().revision())
                .put("provenRelease", state.provenRelease());
        state.applied().objects().forEach(json.putObject("objects")::put);
        state.applied().replicas().forEach(json.putObject("replicas")::put);
        state.turns().forEach((cause, turn) -> {
            ObjectNode node = json.withObjectProperty("turns").putObject(cause);
            write(turn.phase(), turn.since(), turn.wasReady(), node);
            write(state.phase(), turn.since(), turn.wasReady(), json);
            Optional.ofNullable(turn.readySince()).ifPresent(time -> node.put("readySince", time.toString()));
        });
        if (state.waiting() instanceof Wait wait) {
            Held held = wait.held();
            ObjectNode node = json.putObject("waiting")
                    .put("edit", held.edit())
                    .put("need", held.need().name());
            write(wait.phase(), wait.since(), wait.ready(), node);
            write(held.inputs(), node);
            held.causes().forEach(node.putArray("causes")::add);
            held.methods().forEach(node.putArray("methods")::add);
            held.objects().forEach(node.putObject("held")::put);
        }
        return json.toString();
    }

    private static void write(Phase phase, Instant since, boolean ready, ObjectNode json) {
        json.put("phase", phase.name()).put("since", since.toString()).put("wasReady", ready);
    }

    private static void write(Inputs inputs, ObjectNode json) {
        json.put("release", inputs.release())
                .put("generation", inputs.generation())
                .put("spec", inputs.spec())
                .put("metadata", inputs.metadata());
        inputs.related().forEach(json.putObject("related")::put);
    }

    private String key() {
        return operatorName + StateAnnotation.ROLLOUT_STATE_SUFFIX;
    }
}
