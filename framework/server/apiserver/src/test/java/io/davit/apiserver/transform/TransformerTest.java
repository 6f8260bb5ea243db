package io.davit.apiserver.transform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.apiserver.negotiation.Transform;
import io.davit.apiserver.request.Query;
import io.davit.kinds.table.RowCondition;
import io.davit.kinds.table.TableColumn;
import io.davit.kinds.table.TablePrinter;
import io.davit.kinds.table.TablePrinters;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

class TransformerTest {

    private static final Clock CLOCK = Clock.fixed(Instant.EPOCH, ZoneOffset.UTC);
    private static final String NAME_COLUMN_JSON =
            "{\"name\":\"Name\",\"type\":\"string\",\"format\":\"name\",\"description\":\"its name\",\"priority\":0}";

    private final ServedAndStoredObject object = versionsOf(
            "{\"kind\":\"Thing\",\"apiVersion\":\"v1\",\"metadata\":{\"name\":\"a\",\"resourceVersion\":\"7\"},\"spec\":1}");

    @Test
    void passesObjectsThroughWithoutATransform() {
        assertThat(transformer(Transform.NONE, "includeObject=nonsense").transformObject(object))
                .isSameAs(object.served());
    }

    @Test
    void createsATableOfOneObject() {
        assertThat(Json.text(transformer(new Transform.Table("v1"), "").transformObject(object)))
                .isEqualTo(
                        "{\"kind\":\"Table\",\"apiVersion\":\"meta.k8s.io/v1\",\"metadata\":{\"resourceVersion\":\"7\"},"
                                + "\"columnDefinitions\":[" + NAME_COLUMN_JSON
                                + "],\"rows\":[{\"cells\":[\"a\"],\"object\":{\"kind\":"
                                + "\"PartialObjectMetadata\",\"apiVersion\":\"meta.k8s.io/v1\",\"metadata\":{\"name\":\"a\","
                                + "\"resourceVersion\":\"7\"}}}]}");
    }

    @Test
    void createsATableOfAList() {
        ObjectNode metadata = Json.object().put("resourceVersion", "9").put("continue", "x");

        assertThat(Json.text(transformer(new Transform.Table("v1beta1"), "includeObject=None")
                        .transformList(metadata, List.of(object))))
                .isEqualTo(
                        "{\"kind\":\"Table\",\"apiVersion\":\"meta.k8s.io/v1beta1\",\"metadata\":{\"resourceVersion\":"
                                + "\"9\",\"continue\":\"x\"},\"columnDefinitions\":[" + NAME_COLUMN_JSON
                                + "],\"rows\":[{\"cells\":[\"a\"],\"object\":null}]}");
        assertThat(transformer(new Transform.Table("v1"), "")
                        .transformList(metadata, List.of())
                        .path("rows")
                        .isArray())
                .isTrue();
    }

    @Test
    void embedsFullObjectInRowWithIncludeObject() {
        ObjectNode table =
                transformer(new Transform.Table("v1"), "includeObject=Object").transformObject(object);

        assertThat(table.path("rows").get(0).get("object")).isEqualTo(object.served());
    }

    @Test
    void sendsColumnsOnlyWithTheFirstEvent() {
        Transformer transformer = transformer(new Transform.Table("v1"), "");

        assertThat(transformer.transformEvent(object, true).path("columnDefinitions"))
                .hasSize(1);
        assertThat(transformer
                        .transformEvent(object, false)
                        .get("columnDefinitions")
                        .isNull())
                .isTrue();
    }

    @Test
    void includesRowConditionsInTable() {
        ServedAndStoredObject done = versionsOf("{\"metadata\":{\"name\":\"a\"},\"done\":true}");

        assertThat(Json.text(transformer(new Transform.Table("v1"), "includeObject=None")
                        .transformObject(done)
                        .path("rows")))
                .isEqualTo("[{\"cells\":[\"a\"],\"conditions\":[{\"type\":\"Completed\",\"status\":\"True\",\"reason\":"
                        + "\"Done\",\"message\":\"over\"}],\"object\":null}]");
    }

    @Test
    void reducesObjectsToMetadata() {
        assertThat(Json.text(transformer(new Transform.Metadata("v1"), "").transformObject(object)))
                .isEqualTo(
                        "{\"kind\":\"PartialObjectMetadata\",\"apiVersion\":\"meta.k8s.io/v1\",\"metadata\":{\"name\":"
                                + "\"a\",\"resourceVersion\":\"7\"}}");
        Transformer lists = transformer(new Transform.MetadataList("v1"), "");
        assertThat(lists.transformList(Json.object(), List.of(object)).path("items"))
                .hasSize(1);
        assertThat(lists.transformList(Json.object(), List.of()).get("items").isNull())
                .isTrue();
    }

    @Test
    void rejectsMismatchedListAndObjectTransforms() {
        assertThatThrownBy(
                        () -> transformer(new Transform.MetadataList("v1"), "").transformObject(object))
                .extracting(thrown -> ((ApiException) thrown).code())
                .isEqualTo(406);
        assertThatThrownBy(() -> transformer(new Transform.Metadata("v1"), "").transformList(Json.object(), List.of()))
                .extracting(thrown -> ((ApiException) thrown).code())
                .isEqualTo(406);
    }

    @Test
    void rejectsAnInvalidIncludeObjectParameter() {
        assertThatThrownBy(() -> transformer(new Transform.Table("v1"), "includeObject=All"))
                .hasMessage("Unable to convert to Table as requested: includeObject: Invalid value: \"All\": must be"
                        + " 'Metadata', 'Object', 'None', or empty");
    }

    @Test
    void computesAgesRelativeToAGivenTime() {
        ServedAndStoredObject thing =
                versionsOf("{\"metadata\":{\"name\":\"a\",\"creationTimestamp\":\"2026-01-01T00:00:00Z\"}}");
        Query query = Query.parse("relativeTo=2026-01-01T00:01:30.250Z");

        ObjectNode table = Transformer.of(
                        new Transform.Table("v1"), query, "Scale", TablePrinters.scalePrinter(), CLOCK)
                .transformObject(thing);

        assertThat(table.at("/rows/0/cells").values()).map(JsonNode::asString).endsWith("90s");
    }

    @ParameterizedTest
    @ValueSource(strings = {"yesterday", "2026-01-01", "%2B999999999-01-01T00:00:00Z"})
    void rejectsAnInvalidRelativeToParameter(String value) {
        assertThatThrownBy(() -> transformer(new Transform.Table("v1"), "relativeTo=" + value))
                .isInstanceOf(ApiException.class)
                .hasMessageContaining("relativeTo: Invalid value")
                .hasMessageEndingWith("must be an RFC 3339 time");
    }

    private static ServedAndStoredObject versionsOf(String json) {
        ObjectNode node = (ObjectNode) Json.parse(json);
        return new ServedAndStoredObject(node, node);
    }

    private static Transformer transformer(Transform transform, String query) {
        return Transformer.of(transform, Query.parse(query), "Thing", new NamePrinter(), CLOCK);
    }

    private static final class NamePrinter implements TablePrinter {

        @Override
        public List<TableColumn> columns() {
            return List.of(new TableColumn("Name", "string", "name", "its name", 0));
        }

        @Override
        public ArrayNode cells(ObjectNode object, Instant now) {
            return Json.array().add(object.path("metadata").path("name"));
        }

        @Override
        public List<RowCondition> conditions(ObjectNode object) {
            return object.has("done") ? List.of(new RowCondition("Completed", "True", "Done", "over")) : List.of();
        }
    }
}
