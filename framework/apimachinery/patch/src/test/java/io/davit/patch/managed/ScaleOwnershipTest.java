package io.davit.patch.managed;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.patch.fields.FieldSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class ScaleOwnershipTest {

    private static final Map<String, FieldSet> REPLICAS_PATH_BY_VERSION = Map.of(
            "example.com/v1", FieldSet.ofFields("spec.size.count"),
            "example.com/v2", FieldSet.ofFields("spec.replicas"),
            "example.com/v3", new FieldSet());
    private static final String APP_ENTRY =
            managedFieldsEntry("app", "Apply", "example.com/v1", "", "{'f:spec':{'f:a':{},'f:size':{'f:count':{}}}}");
    private static final String SCALER_ENTRY =
            managedFieldsEntry("scaler", "Apply", "autoscaling/v1", "scale", "{'f:spec':{'f:replicas':{}}}");

    @Test
    void mapsOwnersOfReplicasToTheScale() {
        String other = managedFieldsEntry("other", "Update", "example.com/v1", "", "{'f:spec':{'f:a':{}}}");
        String second = managedFieldsEntry("second", "Update", "example.com/v2", "", "{'f:spec':{'f:replicas':{}}}");

        assertThat(describe(scaleOwnership(APP_ENTRY, other, second).ofScale()))
                .containsExactly(
                        "app Apply autoscaling/v1  T .spec.replicas", "second Update autoscaling/v1  T .spec.replicas");
    }

    @Test
    void scalingTakesOwnershipWithoutATimestamp() {
        assertThat(describe(scaleOwnership(APP_ENTRY).ofObject(managedFields(SCALER_ENTRY), "example.com/v1")))
                .containsExactly(
                        "scaler Apply example.com/v1 scale - .spec.size.count", "app Apply example.com/v1  T .spec.a");
    }

    @Test
    void removesAManagerThatLosesItsOnlyField() {
        String only = managedFieldsEntry("only", "Update", "example.com/v2", "scale", "{'f:spec':{'f:replicas':{}}}");

        assertThat(describe(scaleOwnership(only).ofObject(managedFields(SCALER_ENTRY), "example.com/v1")))
                .containsExactly("scaler Apply example.com/v1 scale - .spec.size.count");
    }

    @Test
    void keepsTheEntryOfAnUnchangedOwner() {
        String app = managedFieldsEntry("app", "Apply", "autoscaling/v1", "", "{'f:spec':{'f:replicas':{}}}");

        assertThat(describe(scaleOwnership(APP_ENTRY).ofObject(managedFields(app), "example.com/v1")))
                .containsExactly("app Apply example.com/v1  T .spec.a .spec.size.count");
    }

    @Test
    void dropsOnlyManagedFieldsOfUnknownApiVersions() {
        String third = managedFieldsEntry("third", "Update", "example.com/v3", "", "{'f:spec':{'f:replicas':{}}}");
        String unknownVersion =
                managedFieldsEntry("gone", "Update", "example.com/v9", "", "{'f:spec':{'f:replicas':{}}}");

        assertThat(describe(scaleOwnership(third, unknownVersion).ofScale())).isEmpty();
        assertThat(describe(scaleOwnership(third, unknownVersion).ofObject(managedFields(), "example.com/v1")))
                .containsExactly("third Update example.com/v3  T .spec.replicas");
    }

    private static ScaleOwnership scaleOwnership(String... entries) {
        return ScaleOwnership.of(managedFields(entries), REPLICAS_PATH_BY_VERSION);
    }

    private static JsonNode managedFields(String... entries) {
        return ApplyScenario.json("[" + String.join(",", entries) + "]");
    }

    private static String managedFieldsEntry(
            String manager, String operation, String apiVersion, String subresource, String fields) {
        return "{'manager':'" + manager + "','operation':'" + operation + "','apiVersion':'" + apiVersion
                + "','subresource':'" + subresource
                + "','time':'2026-01-01T00:00:00Z','fieldsType':'FieldsV1','fieldsV1':" + fields + "}";
    }

    private static List<String> describe(JsonNode entries) {
        List<String> shown = new ArrayList<>();
        for (JsonNode entry : entries) {
            Manager manager = Objects.requireNonNull(Manager.parse(entry), "an entry that can be read");
            shown.add(String.join(
                    " ",
                    manager.name(),
                    manager.operation(),
                    manager.apiVersion(),
                    manager.subresource(),
                    manager.time().isEmpty() ? "-" : "T",
                    String.join(" ", manager.fields().paths())));
        }
        return shown;
    }
}
