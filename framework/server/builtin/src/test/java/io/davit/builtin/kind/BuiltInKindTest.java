package io.davit.builtin.kind;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.kinds.Converter;
import io.davit.kinds.MetadataChecks;
import io.davit.kinds.ResourceDefinition;
import io.davit.kinds.SelectableField;
import io.davit.kinds.codec.DecodedObject;
import io.davit.kinds.codec.KindCodec;
import io.davit.model.GroupVersionKind;
import io.davit.model.GroupVersionResource;
import io.davit.model.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Declares kinds that are not served. */
class BuiltInKindTest {

    @Test
    void buildsClusterScopedKindWithAllVerbsByDefault() {
        BuiltInKind kind =
                BuiltInKind.of("coordination.k8s.io/v1", "Lease", "barrels").withGenericStrategy();
        ResourceDefinition barrels = kind.definition();
        assertThat(barrels.namespaced()).isFalse();
        assertThat(barrels.verbs()).hasSize(8);
        assertThat(barrels.metadataChecks()).isEqualTo(MetadataChecks.DEFAULT);
        assertThat(barrels.schema().properties()).containsKey("spec");
        assertThat(barrels.tablePrinter().columns()).extracting("name").containsExactly("Name", "Created At");
        assertThat(kind.strategy().checkName("a/b", false)).isNotEmpty();
        assertThat(kind.storageVersion()).isEqualTo(barrels.resource());
    }

    @Test
    void appliesBuilderOptionsToResourceDefinition() {
        BuiltInKind kind = BuiltInKind.of("coordination.k8s.io/v1", "Lease", "barrels")
                .namespaced()
                .subresource("status")
                .scale()
                .selectableFields("spec.hoop:spec.holderIdentity=oak")
                .requiresResourceVersion()
                .storedAs("v1", Converter.IDENTITY)
                .withGenericStrategy();
        ResourceDefinition barrels = kind.definition();
        assertThat(barrels.requiresResourceVersion()).isTrue();
        assertThat(Objects.requireNonNull(barrels.subresource("status")).kind()).isEqualTo(barrels.kind());
        assertThat(Objects.requireNonNull(barrels.subresource("scale")).hasOwnGroupVersion())
                .isTrue();
        SelectableField hoop = barrels.selectableFields().getFirst();
        assertThat(hoop.extractValue(Json.parse("{\"spec\":{\"holderIdentity\":\"ash\"}}")))
                .isEqualTo("ash");
        assertThat(hoop.extractValue(Json.object())).isEqualTo("oak");
        assertThat(kind.storageVersion()).isEqualTo(new GroupVersionResource("", "v1", "barrels"));
        assertThat(barrels.storageVersionHashKind()).isEqualTo(new GroupVersionKind("", "v1", "Lease"));
    }

    @Test
    void derivesTheCodecAndSchemaFromDeclaredFields() {
        BuiltInKind widget = BuiltInKind.of("toys.example.com/v1", "Widget", "widgets")
                .field("spec.size", "int32")
                .field("spec.labels", "map[string]string")
                .field("status.ready", "bool")
                .withGenericStrategy();

        KindCodec codec =
                Objects.requireNonNull(KindCodec.forKind(widget.definition().kind()));
        DecodedObject decoded = codec.decodeJson("""
                {"apiVersion": "toys.example.com/v1", "kind": "Widget", "metadata": {"name": "w"},
                 "spec": {"size": 3, "colour": "red"}, "status": {"ready": true}}
                """.getBytes(StandardCharsets.UTF_8));

        assertThat(decoded.object().path("spec")).hasToString("{\"size\":3}");
        assertThat(decoded.warnings()).containsExactly("unknown field \"spec.colour\"");
        assertThat(Objects.requireNonNull(widget.definition().schema().property("spec"))
                        .property("labels"))
                .isNotNull();
    }
}
