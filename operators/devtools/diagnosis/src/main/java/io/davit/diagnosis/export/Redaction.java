package io.davit.diagnosis.export;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.diagnosis.tree.LiveObject;
import io.davit.operator.runtime.api.ContentChecksum;
import io.davit.operator.runtime.api.JsonStrings;
import io.davit.operator.runtime.state.RedactedState;
import io.davit.operator.runtime.state.StateAnnotation;
import io.davit.operator.runtime.state.StateCondition;
import io.davit.operator.runtime.state.StateRecord;
import io.davit.operator.runtime.state.StoredState;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Takes the secrets out of a set of objects, in such a way that an operator decides about them as before. */
final class Redaction {

    /** The annotations in which tools keep a copy or a digest of an object's present or former content. */
    private static final Pattern COPY_ANNOTATION =
            Pattern.compile(".*(last-applied.*|/original.*|/applied|token-secret\\.value)");

    private static final Pattern DIGEST_KEY = Pattern.compile("(?i).*(hash|checksum|digest|sha\\d).*");
    private static final int MAX_SECRET_ANNOTATION_LENGTH = 100;

    /** The forms of an enum constant and a time, for which a result's type would reject a placeholder. */
    private static final Pattern TYPED_CONSTANT =
            Pattern.compile("[A-Z][A-Z_]{0,14}|\\d{4}-\\d\\d-\\d\\d(T[-+:.\\dZ]+)?|PT[\\d.HMS]+");

    /** The encrypted state that one operator has stored in an object. */
    record State(LiveObject object, StateAnnotation annotation, Optional<StoredState> content) {}

    /** @param copies the objects other than Secrets that had a Secret's value */
    record Result(List<JsonNode> objects, List<String> copies) {}

    private Redaction() {}

    /** Changes the JSON of the objects. A state without content is one that could not be decrypted. */
    static Result redact(List<LiveObject> objects, List<State> states, ContainerOutput output) {
        Placeholders placeholders = new Placeholders(objects.stream().flatMap(Redaction::identifiers));
        Map<String, String> uids = new HashMap<>();
        states.forEach(
                state -> annotationsOf(state.object()).remove(state.annotation().annotationKey()));
        for (LiveObject object : objects) {
            if (object.json().at("/metadata/annotations") instanceof ObjectNode annotations) {
                annotations
                        .properties()
                        .removeIf(each -> COPY_ANNOTATION.matcher(each.getKey()).matches());
            }
            if (object.is("Secret")) {
                uids.put(object.uid(), ContentChecksum.uidForRedactedCopy(object.json(), uids.size()));
                redactSecret(object, placeholders);
            }
        }
        List<String> copies = new ArrayList<>();
        for (LiveObject object : objects) {
            ObjectNode before = object.json().deepCopy();
            JsonStrings.replace(
                    object.is("Secret") ? object.json().path("metadata") : object.json(), placeholders::replaceIn);
            if (!before.equals(object.json())) {
                copies.add(object.toString());
                if (object.is("ConfigMap")) {
                    uids.put(object.uid(), ContentChecksum.uidForRedactedCopy(before, uids.size()));
                }
            }
        }
        objects.forEach(output::removeFrom);
        String clearText =
                objects.stream().map(object -> object.json().toString()).collect(Collectors.joining());
        states.forEach(state -> restoreState(
                state, value -> isKept(value, clearText, placeholders) ? value : placeholders.forValue(value)));
        return new Result(
                objects.stream()
                        .map(object -> JsonStrings.replace(object.json(), text -> replaceUids(text, uids)))
                        .toList(),
                copies);
    }

    private static void redactSecret(LiveObject secret, Placeholders placeholders) {
        JsonStrings.replace(
                secret.json().path("data"),
                value -> Placeholders.encode(
                        placeholders.forSecretValue(Base64.getDecoder().decode(value))));
        for (String field : List.of("/metadata/annotations", "/metadata/labels")) {
            if (secret.json().at(field) instanceof ObjectNode entries) {
                entries.properties()
                        .removeIf(each ->
                                mayRevealData(each.getKey(), each.getValue().asText()));
            }
        }
    }

    private static boolean mayRevealData(String key, String value) {
        boolean tracksOwner = key.endsWith("/origin") || key.endsWith("/resource") || key.endsWith("/part");
        return !tracksOwner
                && (DIGEST_KEY.matcher(key).matches()
                        || value.contains("{")
                        || value.length() > MAX_SECRET_ANNOTATION_LENGTH);
    }

    /** A value of the state stays if the file shows it anyway, such as an ID in the status. */
    private static boolean isKept(String value, String clearText, Placeholders placeholders) {
        return placeholders.replaceIn(value).equals(value)
                && (clearText.contains(value)
                        || (TYPED_CONSTANT.matcher(value).matches() && !placeholders.isSecretValue(value)));
    }

    private static void restoreState(State state, UnaryOperator<String> replacement) {
        String key = state.annotation().annotationKey();
        switch (state.content().orElse(null)) {
            case StoredState.Known(StateRecord record) -> {
                if (record.isPersisted()) {
                    annotationsOf(state.object()).put(key, RedactedState.of(record, replacement));
                }
            }
            case StoredState unreadable ->
                annotationsOf(state.object())
                        .put(
                                key,
                                RedactedState.ofUnreadable(
                                        state.annotation(), state.object().key(), unreadable));
            case null -> {
                // With the condition, the operator would stall because the state is lost.
                String proof = new StateCondition(state.annotation()).type();
                if (state.object().json().at("/status/conditions") instanceof ArrayNode conditions) {
                    conditions.removeIf(each -> each.path("type").asText().equals(proof));
                }
            }
        }
    }

    private static String replaceUids(String text, Map<String, String> uids) {
        String replaced = text;
        for (Map.Entry<String, String> each : uids.entrySet()) {
            replaced = replaced.replace(each.getKey(), each.getValue());
        }
        return replaced;
    }

    private static ObjectNode annotationsOf(LiveObject object) {
        return object.json().withObject("/metadata/annotations");
    }

    private static Stream<String> identifiers(LiveObject object) {
        return Stream.of(
                        Stream.of(
                                object.name(),
                                object.uid(),
                                object.text("/metadata/namespace"),
                                object.type().apiVersion(),
                                object.type().kind().toLowerCase(Locale.ROOT),
                                object.type().plural()),
                        object.json()
                                .at("/metadata/labels")
                                .propertyStream()
                                .flatMap(label -> Stream.of(
                                        label.getKey(), label.getValue().asText())),
                        object.json().path("data").propertyStream().map(Map.Entry::getKey),
                        object.json().path("spec").findValuesAsText("image").stream())
                .flatMap(each -> each);
    }
}
