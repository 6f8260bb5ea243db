package io.davit.backup.migration;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.stream.Stream;

/** Finds the parts of pod and PVC templates by field name, so that custom resources need no configuration. */
final class TemplateFields {

    private TemplateFields() {}

    /** Returns the values of the field at any depth outside the status. A list is replaced by its items. */
    static List<JsonNode> findFieldValues(ObjectNode object, String field) {
        return object.propertyStream()
                .filter(top -> !top.getKey().equals("status"))
                .flatMap(top -> top.getKey().equals(field)
                        ? Stream.of(top.getValue())
                        : top.getValue().findValues(field).stream())
                .flatMap(found -> found.isArray() ? found.valueStream() : Stream.of(found))
                .toList();
    }
}
