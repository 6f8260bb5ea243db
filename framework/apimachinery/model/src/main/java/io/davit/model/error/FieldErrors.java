package io.davit.model.error;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/** Collects the field errors of an object in order, with Kubernetes' messages, like {@code field.ErrorList}. */
public final class FieldErrors {

    private final List<Cause> causes = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    public void required(FieldPath field, String detail) {
        add("FieldValueRequired", "Required value", detail, field);
    }

    public void invalid(FieldPath field, @Nullable Object value, String detail) {
        add("FieldValueInvalid", "Invalid value: " + formatValue(value), detail, field);
    }

    /** Adds an Invalid error without the value, for values that are large or secret. */
    public void invalid(FieldPath field, String detail) {
        add("FieldValueInvalid", "Invalid value", detail, field);
    }

    /**
     * Adds a NotSupported error that lists the supported values in the given order. A string value is quoted as JSON,
     * as Kubernetes does for enums.
     */
    public void notSupported(FieldPath field, @Nullable Object value, Collection<String> supported) {
        List<String> quoted = supported.stream().map(Quoted::of).toList();
        String detail = quoted.isEmpty() ? "" : "supported values: " + String.join(", ", quoted);
        String formatted =
                value instanceof String text ? Quoted.toHtmlSafeJson(StringNode.valueOf(text)) : formatValue(value);
        add("FieldValueNotSupported", "Unsupported value: " + formatted, detail, field);
    }

    public void duplicate(FieldPath field, @Nullable Object value) {
        add("FieldValueDuplicate", "Duplicate value: " + formatValue(value), "", field);
    }

    public void notFound(FieldPath field, @Nullable Object value) {
        notFound(field, value, "");
    }

    public void notFound(FieldPath field, @Nullable Object value, String detail) {
        add("FieldValueNotFound", "Not found: " + formatValue(value), detail, field);
    }

    public void forbidden(FieldPath field, String detail) {
        add("FieldValueForbidden", "Forbidden", detail, field);
    }

    /** Adds a TooLong error. {@code max} is in bytes. */
    public void tooLong(FieldPath field, int max) {
        add("FieldValueTooLong", "Too long", "may not be more than " + max + (max == 1 ? " byte" : " bytes"), field);
    }

    public void tooMany(FieldPath field, int actual, int max) {
        String detail = "must have at most " + max + " item" + (max == 1 ? "" : "s");
        add("FieldValueTooMany", "Too many: " + actual, detail, field);
    }

    public void internal(FieldPath field, String detail) {
        add("InternalError", "Internal error", detail, field);
    }

    /** Adds a warning, for an existing error that an update leaves unchanged. */
    public void warn(String warning) {
        warnings.add(warning);
    }

    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    public void add(Cause cause) {
        causes.add(cause);
    }

    public void addAll(Collection<Cause> more) {
        causes.addAll(more);
    }

    public boolean isEmpty() {
        return causes.isEmpty();
    }

    public List<Cause> causes() {
        return List.copyOf(causes);
    }

    /**
     * Formats all errors on one line for a log or terminal, such as {@code rules[0].level: Required value; kind: …}.
     */
    public String inOneLine() {
        return causes.stream()
                .map(each -> each.field() + ": " + each.message().strip().replaceAll("\\s*\\n\\s*", " "))
                .collect(Collectors.joining("; "));
    }

    private void add(String reason, String text, String detail, FieldPath field) {
        causes.add(new Cause(reason, detail.isEmpty() ? text : text + ": " + detail, field.toString()));
    }

    private static String formatValue(@Nullable Object value) {
        return switch (value) {
            case null -> "null";
            case String text -> Quoted.of(text);
            case JsonNode node -> Quoted.value(node);
            default -> value.toString();
        };
    }
}
