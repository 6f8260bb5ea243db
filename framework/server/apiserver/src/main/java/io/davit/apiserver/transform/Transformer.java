package io.davit.apiserver.transform;

import io.davit.apiserver.negotiation.Transform;
import io.davit.apiserver.request.Query;
import io.davit.kinds.table.RowCondition;
import io.davit.kinds.table.TableColumn;
import io.davit.kinds.table.TablePrinter;
import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;
import io.davit.model.json.Json;
import io.davit.model.text.Timestamp;
import io.davit.model.text.UnreadableException;
import java.time.Clock;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Transforms the objects of one response or watch into the requested representation: full objects, Tables or metadata.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/using-api/api-concepts/#alternate-representations-of-resources">Alternate
 *     representations</a>
 */
public final class Transformer {

    private final Transform transform;
    private final IncludeObject includeObject;
    private final String kind;
    private final TablePrinter printer;
    private final Clock clock;

    private Transformer(
            Transform transform, IncludeObject includeObject, String kind, TablePrinter printer, Clock clock) {
        this.transform = transform;
        this.includeObject = includeObject;
        this.kind = kind;
        this.printer = printer;
        this.clock = clock;
    }

    /**
     * Creates a transformer for one kind.
     *
     * @param query the query, whose {@code includeObject} and {@code relativeTo} are validated and applied for Tables
     * @param printer used only for Tables
     */
    public static Transformer of(Transform transform, Query query, String kind, TablePrinter printer, Clock clock) {
        return transform instanceof Transform.Table
                ? new Transformer(transform, IncludeObject.fromQuery(query), kind, printer, resolveClock(query, clock))
                : new Transformer(transform, IncludeObject.METADATA, kind, printer, clock);
    }

    /** Applies {@code relativeTo}, Davit's parameter for the time that the ages in a Table refer to. */
    private static Clock resolveClock(Query query, Clock clock) {
        String text = query.firstValue("relativeTo");
        if (text.isEmpty()) {
            return clock;
        }
        try {
            return Clock.fixed(Timestamp.parse(text, Timestamp.Form.SECONDS).instant(), clock.getZone());
        } catch (UnreadableException e) {
            throw ApiException.badRequest("Unable to convert to Table as requested: relativeTo: Invalid value: "
                    + Json.quote(text) + ": must be an RFC 3339 time");
        }
    }

    /** Transforms a single object. */
    public ObjectNode transformObject(ServedAndStoredObject object) {
        return switch (transform) {
            case Transform.None none -> object.served();
            case Transform.Table table -> toTable(table, tableMetadata(object), List.of(object), true);
            case Transform.Metadata metadata -> toPartialMetadata(object, metadata.version());
            case Transform.MetadataList list ->
                throw notAcceptable("you requested PartialObjectMetadataList, but the requested object is not a list ("
                        + kind + ")");
        };
    }

    /** Returns the JSON of a metadata-only document up to its metadata, or null for other representations. */
    public @Nullable String partialMetadataJsonPrefix() {
        return transform instanceof Transform.Metadata metadata
                ? "{\"kind\":\"PartialObjectMetadata\",\"apiVersion\":\"meta.k8s.io/%s\",\"metadata\":"
                        .formatted(metadata.version())
                : null;
    }

    /** Transforms the object of a watch event. Only the {@code first} Table includes the column definitions. */
    public ObjectNode transformEvent(ServedAndStoredObject object, boolean first) {
        return transform instanceof Transform.Table table
                ? toTable(table, tableMetadata(object), List.of(object), first)
                : transformObject(object);
    }

    /**
     * Transforms a list. Only for Tables and metadata.
     *
     * @param metadata the list metadata: resourceVersion, continue and remainingItemCount
     */
    public ObjectNode transformList(ObjectNode metadata, List<ServedAndStoredObject> objects) {
        return switch (transform) {
            case Transform.None none ->
                throw new IllegalStateException("only Table and metadata lists can be transformed");
            case Transform.Table table -> toTable(table, metadata, objects, true);
            case Transform.Metadata one ->
                throw notAcceptable(
                        "you requested PartialObjectMetadata, but the requested object is a list (" + kind + "List)");
            case Transform.MetadataList list -> toPartialMetadataList(metadata, objects, list.version());
        };
    }

    /**
     * Returns whether a list can be streamed as a {@link #emptyList} and one {@link #toListElement} per object. Empty lists and
     * Tables with sorted rows cannot.
     */
    public boolean isStreamable(List<?> objects) {
        return !objects.isEmpty() && printer.rowComparator() == null;
    }

    /** Returns whether objects are passed through unchanged. */
    public boolean isPassThrough() {
        return transform instanceof Transform.None;
    }

    /** Returns whether the output is Tables, whose cells depend on the current time. */
    public boolean producesTables() {
        return transform instanceof Transform.Table;
    }

    /** Returns whether elements contain only cells and metadata. */
    public boolean includesOnlyMetadata() {
        return !(transform instanceof Transform.None) && includeObject != IncludeObject.OBJECT;
    }

    /** Returns a list without elements, whose array is the last field. */
    public ObjectNode emptyList(ObjectNode metadata) {
        if (transform instanceof Transform.MetadataList list) {
            ObjectNode document = newDocument("PartialObjectMetadataList", list.version());
            document.set("metadata", metadata);
            document.putArray("items");
            return document;
        }
        return transformList(metadata, List.of());
    }

    /** Returns the list element for an object: a row or its metadata. */
    public ObjectNode toListElement(ServedAndStoredObject object) {
        return switch (transform) {
            case Transform.None none -> object.served();
            case Transform.Table table -> toRow(object, table.version());
            case Transform.Metadata one -> toPartialMetadata(object, one.version());
            case Transform.MetadataList list -> toPartialMetadata(object, list.version());
        };
    }

    private ObjectNode toTable(
            Transform.Table table, ObjectNode metadata, List<ServedAndStoredObject> objects, boolean withColumns) {
        ObjectNode document = newDocument("Table", table.version());
        document.set("metadata", metadata);
        if (withColumns) {
            ArrayNode columns = document.putArray("columnDefinitions");
            for (TableColumn column : printer.columns()) {
                columns.add(column.toJson());
            }
        } else {
            document.putNull("columnDefinitions");
        }
        ArrayNode rows = document.putArray("rows");
        sortRows(objects).forEach(object -> rows.add(toRow(object, table.version())));
        return document;
    }

    private List<ServedAndStoredObject> sortRows(List<ServedAndStoredObject> objects) {
        Comparator<ObjectNode> order = printer.rowComparator();
        return order == null
                ? objects
                : objects.stream()
                        .sorted(Comparator.comparing(ServedAndStoredObject::stored, order))
                        .toList();
    }

    private ObjectNode toRow(ServedAndStoredObject object, String version) {
        ObjectNode row = Json.object();
        row.set("cells", printer.cells(object.stored(), clock.instant()));
        List<RowCondition> conditions = printer.conditions(object.stored());
        if (!conditions.isEmpty()) {
            ArrayNode list = row.putArray("conditions");
            conditions.forEach(condition -> list.add(condition.toJson()));
        }
        switch (includeObject) {
            case NONE -> row.putNull("object");
            case METADATA -> row.set("object", toPartialMetadata(object, version));
            case OBJECT -> row.set("object", object.served());
        }
        return row;
    }

    private static ObjectNode toPartialMetadataList(
            ObjectNode metadata, List<ServedAndStoredObject> objects, String version) {
        ObjectNode document = newDocument("PartialObjectMetadataList", version);
        document.set("metadata", metadata);
        if (objects.isEmpty()) {
            // Upstream encodes a nil slice as null.
            return document.putNull("items");
        }
        ArrayNode items = document.putArray("items");
        objects.forEach(object -> items.add(toPartialMetadata(object, version)));
        return document;
    }

    private static ObjectNode toPartialMetadata(ServedAndStoredObject object, String version) {
        ObjectNode document = newDocument("PartialObjectMetadata", version);
        JsonNode metadata = object.served().get("metadata");
        document.set("metadata", metadata == null ? Json.object() : metadata);
        return document;
    }

    /** Returns the metadata of a single-object Table, which holds the object's resourceVersion. */
    private static ObjectNode tableMetadata(ServedAndStoredObject object) {
        ObjectNode metadata = Json.object();
        String version =
                object.served().path("metadata").path("resourceVersion").asString("");
        if (!version.isEmpty()) {
            metadata.put("resourceVersion", version);
        }
        return metadata;
    }

    private static ObjectNode newDocument(String kind, String version) {
        return Json.object().put("kind", kind).put("apiVersion", "meta.k8s.io/" + version);
    }

    private static ApiException notAcceptable(String message) {
        return new ApiException(Reason.NOT_ACCEPTABLE, message);
    }
}
