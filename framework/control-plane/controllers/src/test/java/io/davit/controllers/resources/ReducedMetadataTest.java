package io.davit.controllers.resources;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PartialObjectMetadata;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReducedMetadataTest {

    private static final String UID = "f47ac10b-58cc-4372-a567-0e02b2c3d479";

    @ParameterizedTest
    @CsvSource({
        UID + ", 42",
        "F47AC10B-58CC-4372-A567-0E02B2C3D479, 42",
        "1-2-3-4-5, 42",
        "any text, 42",
        ", 42",
        UID + ", 042",
        UID + ", 99999999999999999999",
        UID + ","
    })
    void preservesNameUidAndResourceVersion(String uid, String version) {
        PartialObjectMetadata retained = reduce(sampleMetadata().withUid(uid).withResourceVersion(version));

        assertThat(ReducedMetadata.namespaceOf(retained)).isEqualTo("shop");
        assertThat(retained.getMetadata())
                .returns("shop", ObjectMeta::getNamespace)
                .returns("cart", ObjectMeta::getName)
                .returns(uid, ObjectMeta::getUid)
                .returns(version, ObjectMeta::getResourceVersion)
                .returns(null, ObjectMeta::getLabels);
    }

    @Test
    void keepsOwnerReferencesFinalizersAndDeletionTimestamp() {
        ObjectMetaBuilder owned =
                sampleMetadata().addNewOwnerReference().withName("owner").endOwnerReference();
        assertThat(reduce(owned).getMetadata().getOwnerReferences())
                .extracting(OwnerReference::getName)
                .containsExactly("owner");
        assertThat(reduce(sampleMetadata().withFinalizers("example.com/keep"))
                        .getMetadata()
                        .getFinalizers())
                .containsExactly("example.com/keep");
        assertThat(reduce(sampleMetadata().withDeletionTimestamp("2026-01-01T00:00:00Z"))
                        .getMetadata()
                        .getDeletionTimestamp())
                .isEqualTo("2026-01-01T00:00:00Z");
    }

    private static ObjectMetaBuilder sampleMetadata() {
        return new ObjectMetaBuilder()
                .withNamespace("shop")
                .withName("cart")
                .withUid(UID)
                .withResourceVersion("42")
                .addToLabels("app", "cart");
    }

    private static PartialObjectMetadata reduce(ObjectMetaBuilder metadata) {
        PartialObjectMetadata object = new PartialObjectMetadata();
        object.setMetadata(metadata.build());
        return ReducedMetadata.reduce(object);
    }
}
