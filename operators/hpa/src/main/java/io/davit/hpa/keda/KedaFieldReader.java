package io.davit.hpa.keda;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** A part of a KEDA object. It tracks which fields were read, so that none is dropped silently. */
final class KedaFieldReader {

    private final JsonNode node;
    private final String path;
    private final ConversionContext context;
    private final Set<String> consumedFields = new HashSet<>();
    private final List<KedaFieldReader> children = new ArrayList<>();

    KedaFieldReader(JsonNode node, String path, ConversionContext context) {
        this.node = node;
        this.path = path;
        this.context = context;
    }

    String pathOf(String name) {
        return path + "." + name;
    }

    boolean has(String name) {
        JsonNode value = node.path(name);
        return value.isContainerNode() ? !value.isEmpty() : !value.asText("").isBlank();
    }

    JsonNode consume(String name) {
        consumedFields.add(name);
        return node.path(name);
    }

    KedaFieldReader readObject(String name) {
        return child(consume(name), name);
    }

    List<KedaFieldReader> readList(String name) {
        JsonNode items = consume(name);
        return IntStream.range(0, items.size())
                .mapToObj(index -> child(items.path(index), name + "[" + index + "]"))
                .toList();
    }

    private KedaFieldReader child(JsonNode value, String name) {
        if (!value.isObject() && !value.isMissingNode() && !value.isNull()) {
            addError(name, "must be an object");
        }
        KedaFieldReader child = new KedaFieldReader(value, path + "." + name, context);
        children.add(child);
        return child;
    }

    String readString(String name, String fallback) {
        if (has(name) && consume(name).isContainerNode()) {
            addError(name, "must be a single value");
        }
        return has(name) ? consume(name).asText().strip() : fallback;
    }

    String readRequiredString(String name) {
        if (!has(name)) {
            addError(name, "is required");
        }
        return readString(name, "");
    }

    /** Reads a comma-separated list. */
    List<String> readCommaSeparated(String name) {
        return Arrays.stream(readString(name, "").split(","))
                .map(String::strip)
                .filter(value -> !value.isEmpty())
                .toList();
    }

    /** Reads a list such as {@code a=1,b=2}. */
    Map<String, String> readKeyValuePairs(String name) {
        Map<String, String> pairs = new LinkedHashMap<>();
        for (String pair : readCommaSeparated(name)) {
            String[] parts = pair.split("=", 2);
            if (parts.length == 2) {
                pairs.put(parts[0].strip(), parts[1].strip());
            } else {
                addError(name, "must have the form name=value,name=value");
            }
        }
        return pairs;
    }

    int readNonNegativeInt(String name, int fallback) {
        String text = readString(name, Integer.toString(fallback));
        if (!text.matches("\\d{1,9}")) {
            addError(name, "must be a non-negative integer");
            return fallback;
        }
        return Integer.parseInt(text);
    }

    /** Reads a number, and returns it as a quantity. */
    String readQuantity(String name, String fallback) {
        String text = readString(name, fallback);
        if (!text.matches("[-+]?(\\d+\\.?\\d*|\\.\\d+)([eE][-+]?\\d{1,2})?")) {
            addError(name, "must be a number");
            return "1";
        }
        return new BigDecimal(text).stripTrailingZeros().toPlainString();
    }

    /** Reads a Boolean in any form that Go accepts. */
    boolean readBoolean(String name, boolean fallback) {
        String text = readString(name, Boolean.toString(fallback));
        if (!text.matches("(?i)true|t|1|false|f|0")) {
            addError(name, "must be true or false");
        }
        return text.matches("(?i)true|t|1");
    }

    void addError(String name, String message) {
        consumedFields.add(name);
        context.errors.add(path + "." + name + ": " + message);
    }

    void warn(String name, String message) {
        context.warnings.add(path + "." + name + ": " + message);
    }

    /** Drops a field, with a warning unless it is unset, false or zero. */
    void ignoreWithWarning(String name, String effect) {
        if (!readString(name, "0").matches("(?i)0|false")) {
            warn(name, "is dropped: " + effect);
        }
    }

    /** Accepts all remaining fields, after an error that covers them. */
    void consumeRemainingFields() {
        node.fieldNames().forEachRemaining(consumedFields::add);
        children.clear();
    }

    void rejectUnreadFields() {
        node.fieldNames().forEachRemaining(name -> {
            if (has(name) && !consumedFields.contains(name)) {
                addError(name, "has no equivalent");
            }
        });
        children.forEach(KedaFieldReader::rejectUnreadFields);
    }
}
