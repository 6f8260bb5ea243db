package io.davit.operator.runtime.reconcile.rollout;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Applied;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Edit;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Finished;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Held;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Need;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Phase;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Progress;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Proof;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Turn;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Unfinished;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Unknown;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Version;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Wait;
import io.davit.operator.runtime.reconcile.step.Annotations;
import io.davit.operator.runtime.state.StateAnnotation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the {@link RolloutState} as JSON in the annotation {@code <operator>/rollout-state}. It includes the resource's
 * UID, so that a copied or restored resource takes no part in the rollout of the original.
 */
record RolloutAnnotation(String operatorName) {

    private static final Logger LOG = LoggerFactory.getLogger(RolloutAnnotation.class);
    private static final ObjectMapper MAPPER = new ObjectMapper();

    /** The stored release of a resource that had no record, and whose last edit may be only partly applied. */
    private static final String UNFINISHED = "unfinished";

    Optional<RolloutState> read(HasMetadata resource) {
        return read(resource, textOf(resource));
    }

    @Nullable
    String textOf(HasMetadata resource) {
        return Annotations.get(resource, key()).orElse(null);
    }

    /** Returns empty also for a malformed value, because the state can be rebuilt from the live objects. */
    Optional<RolloutState> read(HasMetadata resource, @Nullable String text) {
        return read(resource, text, uid -> uid.equals(resource.getMetadata().getUid()));
    }

    /** Returns the state of the resource from which this one was copied or restored. */
    Optional<RolloutState> readOriginal(HasMetadata resource) {
        return read(
                resource,
                textOf(resource),
                uid -> !uid.equals(resource.getMetadata().getUid()));
    }

    private Optional<RolloutState> read(HasMetadata resource, @Nullable String text, Predicate<String> uid) {
        if (text == null) {
            return Optional.empty();
        }
        try {
            JsonNode json = MAPPER.readTree(text);
            return uid.test(json.path("uid").asText()) ? Optional.of(parse(json)) : Optional.empty();
        } catch (JsonProcessingException | IllegalArgumentException | DateTimeException e) {
            LOG.debug("Ignoring the annotation {} of {}: {}", key(), Key.of(resource), e.getMessage());
            return Optional.empty();
        }
    }

    private static RolloutState parse(JsonNode json) {
        Progress progress = parseText(json.path("revision")) instanceof String revision
                ? new Finished(revision)
                : parseText(json.path("release")) == null
                        ? new Unknown()
                        : new Unfinished(parseSet(json.path("finished")));
        Applied applied = new Applied(
                parseInputs(json),
                parseMap(json.path("objects"), RolloutAnnotation::parseFingerprint),
                parseMap(json.path("replicas"), JsonNode::asInt),
                progress);
        Version previous =
                new Version(parseText(json.path("previousRelease")), parseText(json.path("previousRevision")));
        JsonNode proven = json.path("proof");
        Proof proof = parseText(proven.path("release")) instanceof String release
                ? new Proof(
                        release,
                        parseTime(proven.path("time")),
                        !proven.path("turn").asBoolean())
                : null;
        if (json.has("release")) {
            JsonNode node = json.path("waiting");
            Wait wait = node.isMissingNode() ? null : parseWait(node, parseSet(node.path("causes")));
            Map<String, Turn> turns = parseMap(json.path("turns"), RolloutAnnotation::parseTurn);
            return new RolloutState(applied, previous, proof, turns, wait);
        }
        // Release c958256b had a single rollout, and kept the former revision until an update had ended.
        Version before = new Version(null, applied.revision());
        return switch (json.path("phase").asText()) {
            case "SETTLED" -> new RolloutState(applied, previous, null, Map.of(), null);
            case "UNPACED" -> new RolloutState(applied, before, null, Map.of(), null);
            case "UPDATING", "FAILED" ->
                new RolloutState(applied, before, null, Map.of(RolloutState.RELEASE, parseTurn(json)), null);
            case "PENDING", "STARTING" ->
                new RolloutState(applied, previous, null, Map.of(), parseWait(json, Set.of(RolloutState.RELEASE)));
            default -> throw new IllegalArgumentException("unknown phase");
        };
    }

    private static Inputs parseInputs(JsonNode json) {
        return new Inputs(
                json.path("release").asText().equals(UNFINISHED) ? null : parseText(json.path("release")),
                json.path("generation").asLong(),
                parseText(json.path("spec")),
                parseText(json.path("metadata")),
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
                parseMap(json.path("held"), RolloutAnnotation::parseFingerprint),
                json.path("edit").asBoolean()
                        ? Edit.NEW
                        : json.path("editInProgress").asBoolean() ? Edit.IN_PROGRESS : Edit.NONE,
                Need.valueOf(json.path("need").asText("NONE")));
        return new Wait(
                held,
                parseTime(json.path("since")),
                json.path("wasReady").asBoolean(),
                Phase.valueOf(json.path("phase").asText()) == Phase.STARTING);
    }

    private static @Nullable String parseText(JsonNode json) {
        return json.asText().isEmpty() ? null : json.asText();
    }

    private static Fingerprint parseFingerprint(JsonNode json) {
        return Stream.<Fingerprint>of(Fingerprint.Marker.values())
                .filter(marker -> marker.text().equals(json.asText()))
                .findFirst()
                .orElseGet(() -> new Fingerprint.Hash(json.asText()));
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
    ObjectNode toMetadataPatch(HasMetadata resource, RolloutState state, boolean removesRequest) {
        ObjectNode patch = MAPPER.createObjectNode();
        ObjectNode annotations = patch.putObject("annotations").put(key(), toJson(resource, state));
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
        json.put("revision", Objects.toString(state.applied().revision(), ""))
                .put("previousRelease", Objects.toString(state.previous().release(), ""))
                .put("previousRevision", Objects.toString(state.previous().revision(), ""));
        if (state.applied().progress() instanceof Unfinished(Set<String> finished)) {
            json.put("release", Objects.toString(state.applied().inputs().release(), UNFINISHED));
            finished.forEach(json.putArray("finished")::add);
        }
        if (state.proof() instanceof Proof(String release, Instant time, boolean unaffected)) {
            ObjectNode node = json.putObject("proof");
            node.put("release", release).put("time", time.toString()).put("turn", !unaffected);
        }
        write(state.applied().objects(), json.putObject("objects"));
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
                    .put("edit", held.edit() == Edit.NEW)
                    .put("editInProgress", held.edit() == Edit.IN_PROGRESS)
                    .put("need", held.need().name());
            write(wait.phase(), wait.since(), wait.ready(), node);
            write(held.inputs(), node);
            held.causes().forEach(node.putArray("causes")::add);
            held.methods().forEach(node.putArray("methods")::add);
            write(held.objects(), node.putObject("held"));
        }
        return json.toString();
    }

    private static void write(Map<String, Fingerprint> objects, ObjectNode json) {
        objects.forEach((name, each) -> json.put(name, each.text()));
    }

    private static void write(Phase phase, Instant since, boolean ready, ObjectNode json) {
        json.put("phase", phase.name()).put("since", since.toString()).put("wasReady", ready);
    }

    private static void write(Inputs inputs, ObjectNode json) {
        json.put("release", Objects.toString(inputs.release(), ""))
                .put("generation", inputs.generation())
                .put("spec", Objects.toString(inputs.spec(), ""))
                .put("metadata", Objects.toString(inputs.metadata(), ""));
        inputs.related().forEach(json.putObject("related")::put);
    }

    private String key() {
        return operatorName + StateAnnotation.ROLLOUT_STATE_SUFFIX;
    }
}
