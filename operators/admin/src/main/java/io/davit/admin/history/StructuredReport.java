package io.davit.admin.history;

import io.davit.apiserver.negotiation.Encoding;
import io.davit.apiserver.negotiation.NegotiatedFormat;
import io.davit.apiserver.negotiation.ResponseSerializer;
import io.davit.apiserver.negotiation.Transform;
import io.davit.model.json.Json;
import io.davit.patch.diff.FieldChange;
import io.davit.patch.diff.FieldManager;
import io.davit.patch.diff.FieldPathSegment;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Renders a history as one JSON or YAML document with untruncated values. Added fields have no {@code old}, and removed
 * fields have no {@code new}.
 */
final class StructuredReport implements Report {

    private final ObjectNode root = Json.object();
    private final ArrayNode revisions;
    private final OutputFormat format;
    private final PrintWriter out;

    StructuredReport(ObjectHistory history, OutputFormat format, PrintWriter out) {
        this.format = format;
        this.out = out;
        DiscoveredResource resource = history.resource();
        root.put("resource", resource.qualifiedName());
        root.put("kind", resource.kind());
        if (!history.namespace().isEmpty()) {
            root.put("namespace", history.namespace());
        }
        root.put("name", history.name());
        this.revisions = root.putArray("revisions");
    }

    @Override
    public void accept(Revision revision) {
        ObjectNode node = revisions.addObject();
        node.put("resourceVersion", Long.toString(revision.resourceVersion()));
        node.put("event", formatEvent(revision.event()));
        putIfNotEmpty(node, "time", revision.time());
        putIfNotEmpty(node, "notBefore", revision.notBefore());
        FieldManager author = revision.fieldManager();
        if (author != null) {
            putIfNotEmpty(node, "manager", author.manager());
            putIfNotEmpty(node, "operation", author.operation());
            putIfNotEmpty(node, "subresource", author.subresource());
        }
        if (revision.event() == Revision.Event.CHANGED) {
            ArrayNode changes = node.putArray("changes");
            revision.changes().forEach(change -> changes.add(toJson(change)));
        }
    }

    @Override
    public void finish(boolean complete) {
        root.put("complete", complete);
        Encoding encoding = format == OutputFormat.YAML ? Encoding.YAML : Encoding.JSON;
        byte[] bytes = ResponseSerializer.serialize(root, new NegotiatedFormat(encoding, Transform.NONE, true));
        out.print(new String(bytes, StandardCharsets.UTF_8));
        if (encoding == Encoding.JSON) {
            out.println();
        }
    }

    private static ObjectNode toJson(FieldChange change) {
        ObjectNode node = Json.object().put("path", FieldPathSegment.format(change.path()));
        if (change.sensitive()) {
            return node.put("secret", true);
        }
        if (change.before() != null) {
            node.set("old", change.before());
        }
        if (change.after() != null) {
            node.set("new", change.after());
        }
        return node;
    }

    private static String formatEvent(Revision.Event event) {
        return switch (event) {
            case CREATED, CHANGED, DELETED ->
                event.name().charAt(0) + event.name().substring(1).toLowerCase(Locale.ROOT);
            case OLDEST_KEPT -> "OldestKept";
        };
    }

    private static void putIfNotEmpty(ObjectNode node, String field, String value) {
        if (!value.isEmpty()) {
            node.put(field, value);
        }
    }
}
