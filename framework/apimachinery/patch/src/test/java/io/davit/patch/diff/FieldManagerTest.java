package io.davit.patch.diff;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.json.Json;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class FieldManagerTest {

    private static final String EARLIER_TIMESTAMP = "2026-01-01T00:00:00Z";
    private static final String LATER_TIMESTAMP = "2026-01-01T00:00:09Z";

    @Test
    void selectsTheManagerWithANewEntry() {
        ObjectNode before = objectWithManagedFields("{}", managedFieldsEntry("maker", EARLIER_TIMESTAMP, "{}"));
        ObjectNode after = objectWithManagedFields(
                "{'x':1}",
                managedFieldsEntry("maker", EARLIER_TIMESTAMP, "{}") + ","
                        + managedFieldsEntry("editor", LATER_TIMESTAMP, "{'f:x':{}}"));

        assertThat(inferAuthor(before, after)).isEqualTo(new FieldManager("editor", "Update", "", LATER_TIMESTAMP));
    }

    @Test
    void selectsTheManagerWithANewTimestamp() {
        ObjectNode before = objectWithManagedFields(
                "{}",
                managedFieldsEntry("a", EARLIER_TIMESTAMP, "{}") + ","
                        + managedFieldsEntry("b", EARLIER_TIMESTAMP, "{}"));
        ObjectNode after = objectWithManagedFields(
                "{'x':1}",
                managedFieldsEntry("a", EARLIER_TIMESTAMP, "{}") + ","
                        + managedFieldsEntry("b", LATER_TIMESTAMP, "{'f:x':{}}"));

        assertThat(inferAuthor(before, after)).extracting(FieldManager::manager).isEqualTo("b");
    }

    @Test
    void breaksTimestampTiesByFieldOwnership() {
        String entries = managedFieldsEntry("a", EARLIER_TIMESTAMP, "{'f:y':{}}") + ","
                + managedFieldsEntry("b", EARLIER_TIMESTAMP, "{'f:list':{'k:{\\'name\\':\\'n\\'}':{'f:v':{}}}}");
        ObjectNode before = objectWithManagedFields("{'y':1,'list':[{'name':'n','v':1}]}", entries);
        ObjectNode after = objectWithManagedFields("{'y':1,'list':[{'name':'n','v':2}]}", entries);

        assertThat(inferAuthor(before, after)).extracting(FieldManager::manager).isEqualTo("b");
    }

    @Test
    void attributesAnAtomicValueToItsOwner() {
        String entries = managedFieldsEntry("a", EARLIER_TIMESTAMP, "{'f:selector':{}}");
        ObjectNode before = objectWithManagedFields("{'selector':{'k':'1'}}", entries);
        ObjectNode after = objectWithManagedFields("{'selector':{'k':'2'}}", entries);

        assertThat(inferAuthor(before, after)).extracting(FieldManager::manager).isEqualTo("a");
    }

    @Test
    void findsNoManagerWhenFieldsWereOnlyRemoved() {
        ObjectNode before =
                objectWithManagedFields("{'x':1}", managedFieldsEntry("a", EARLIER_TIMESTAMP, "{'f:x':{}}"));
        ObjectNode after = objectWithManagedFields("{}", managedFieldsEntry("a", EARLIER_TIMESTAMP, "{}"));

        assertThat(inferAuthor(before, after)).isNull();
    }

    @Test
    void attributesACreationToItsOnlyManager() {
        assertThat(FieldManager.infer(
                        null,
                        objectWithManagedFields("{}", managedFieldsEntry("maker", EARLIER_TIMESTAMP, "{}")),
                        java.util.List.of()))
                .isEqualTo(new FieldManager("maker", "Update", "", EARLIER_TIMESTAMP));
    }

    private static @Nullable FieldManager inferAuthor(ObjectNode before, ObjectNode after) {
        return FieldManager.infer(before, after, FieldDiff.compute(before, after));
    }

    private static ObjectNode objectWithManagedFields(String json, String entries) {
        ObjectNode object = parse(json);
        object.set("metadata", parse("{'managedFields':[" + entries + "]}"));
        return object;
    }

    private static String managedFieldsEntry(String manager, String time, String fields) {
        return "{'manager':'" + manager + "','operation':'Update','time':'" + time + "','fieldsV1':" + fields + "}";
    }

    private static ObjectNode parse(String json) {
        String quoted = json.replace("\\'", "\\\"").replace('\'', '"');
        return Json.parseObject(quoted.getBytes(StandardCharsets.UTF_8));
    }
}
