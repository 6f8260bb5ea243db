package io.davit.builtin.events;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.builtin.rules.GoStructFormat;
import io.davit.kinds.DeletionRules;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.json.Json;
import io.davit.model.name.Names;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Validation for Events. Those in {@code events.k8s.io} have more required fields, and only their series can change.
 * Core Events keep their lenient legacy validation.
 */
final class EventStrategy extends KindStrategy implements DeletionRules {

    private static final int MAX_SHORT_FIELD_LENGTH = 128;
    private static final int MAX_NOTE_LENGTH = 1024;
    private static final List<String> IMMUTABLE_FIELDS = List.of(
            "involvedObject",
            "reason",
            "message",
            "source",
            "firstTimestamp",
            "lastTimestamp",
            "count",
            "reason",
            "type",
            "eventTime",
            "action",
            "related",
            "reportingComponent",
            "reportingInstance");
    private static final Set<String> STRING_FIELDS =
            Set.of("reason", "message", "type", "action", "reportingComponent", "reportingInstance");

    private final boolean strictValidation;

    EventStrategy(boolean strictValidation) {
        super(strictValidation ? Names::dns1123Subdomain : Names::pathSegment);
        this.strictValidation = strictValidation;
    }

    @Override
    public boolean canHaveDependents() {
        return false;
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        Field event = Field.of(object);
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        validateLegacyEvent(event, fieldValidator);
        if (!strictValidation) {
            return;
        }
        validateSeries(event.get("series"), fieldValidator);
        if (event.get("eventTime").isZeroValue()) {
            fieldValidator.required(event.get("eventTime"));
        }
        if (!event.get("type").textEquals("Normal") && !event.get("type").textEquals("Warning")) {
            errors.invalid(
                    FieldPath.of("type"),
                    "",
                    "has invalid value: " + event.get("type").text());
        }
        for (String unset : List.of("firstTimestamp", "lastTimestamp", "count")) {
            if (!event.get(unset).isZeroValue()) {
                errors.invalid(FieldPath.of(unset), "", "needs to be unset");
            }
        }
        if (!event.get("source", "component").isZeroValue()
                || !event.get("source", "host").isZeroValue()) {
            errors.invalid(FieldPath.of("source"), "", "needs to be unset");
        }
    }

    private static @Nullable Object toBadValue(String field, Field value) {
        if (STRING_FIELDS.contains(field)) {
            return value.text();
        }
        return switch (field) {
            case "involvedObject" ->
                GoStructFormat.format("ObjectReference", value.isAbsent() ? Json.object() : value.value());
            case "related" -> GoStructFormat.format("ObjectReference", value.objectOrNull());
            case "source" -> GoStructFormat.format("EventSource", value.isAbsent() ? Json.object() : value.value());
            default -> value.valueForError();
        };
    }

    private void validateLegacyEvent(Field event, FieldValidator fieldValidator) {
        Field field = event.get("involvedObject", "namespace");
        String namespace = event.get("metadata", "namespace").text();
        boolean hasEventTime = !event.get("eventTime").isZeroValue();
        boolean clusterWide = namespace.equals("default") || (hasEventTime && namespace.equals("kube-system"));
        boolean namespaceMatches = field.text().isEmpty() ? clusterWide : hasEventTime || field.textEquals(namespace);
        if (!namespaceMatches) {
            fieldValidator.reportInvalidString(field, "does not match event.namespace");
        }
        if (hasEventTime) {
            validateNewStyleEvent(event, fieldValidator);
        }
        fieldValidator.validateString(
                event.get("metadata", "namespace").withPath(FieldPath.of("namespace")), Names::dns1123Subdomain);
    }

    private void validateNewStyleEvent(Field event, FieldValidator fieldValidator) {
        Field reporter = event.get("reportingComponent")
                .withPath(FieldPath.of(strictValidation ? "reportingController" : "reportingComponent"));
        fieldValidator.requireNonEmpty(reporter);
        fieldValidator.validateQualifiedName(reporter);
        for (String text : List.of("reportingInstance", "action", "reason")) {
            fieldValidator.requireNonEmpty(event.get(text));
            validateMaxLength(event.get(text), MAX_SHORT_FIELD_LENGTH, fieldValidator);
        }
        validateMaxLength(event.get("message"), MAX_NOTE_LENGTH, fieldValidator);
    }

    private static void validateMaxLength(Field field, int max, FieldValidator fieldValidator) {
        if (field.text().getBytes(StandardCharsets.UTF_8).length > max) {
            fieldValidator.errors().invalid(field.path(), "", "can have at most " + max + " characters");
        }
    }

    private static void validateSeries(Field series, FieldValidator fieldValidator) {
        if (series.isAbsent()) {
            return;
        }
        if (series.get("count").longValue() < 2) {
            fieldValidator.errors().invalid(series.get("count").path(), "", "should be at least 2");
        }
        if (series.get("lastObservedTime").isZeroValue()) {
            fieldValidator.required(series.get("lastObservedTime"));
        }
    }

    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        Field now = Field.of(object);
        Field before = Field.of(old);
        validateLegacyEvent(now, fieldValidator);
        if (!strictValidation) {
            return;
        }
        if (!now.get("series").semanticallyEquals(before.get("series"))) {
            validateSeries(now.get("series"), fieldValidator);
        }
        for (String field : IMMUTABLE_FIELDS) {
            Field each = now.get(field);
            FieldPath path = field.equals("reportingComponent") ? FieldPath.of("reportingController") : each.path();
            // Unlike the other structs, related is a pointer: an empty one is a value.
            boolean bothZero = !field.equals("related")
                    && each.isZeroValue()
                    && before.get(field).isZeroValue();
            if (!bothZero && !each.semanticallyEquals(before.get(field))) {
                errors.invalid(path, toBadValue(field, each), "field is immutable");
            }
        }
    }
}
