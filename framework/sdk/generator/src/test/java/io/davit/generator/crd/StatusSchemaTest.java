package io.davit.generator.crd;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.generator.Samples;
import io.davit.generator.samples.webpage.WebPage;
import io.davit.operator.Reconciled;
import io.fabric8.generator.annotation.Required;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class StatusSchemaTest {

    @Reconciled
    @Group("example.com")
    @Version("v1")
    static class Lamp extends CustomResource<Void, Void> {}

    @Reconciled
    @Group("example.com")
    @Version("v1")
    static class Door extends CustomResource<Void, Door.Status> {
        record Status(@Required String phase) {}
    }

    @Test
    void defaultsObservedGenerationForReconciledKinds() {
        assertThat(defaultStatus(Samples.WEBPAGE.classes().toArray(Class<?>[]::new)))
                .hasToString("{\"observedGeneration\":-1}")
                .isEqualTo(defaultStatus(Lamp.class));
    }

    @Test
    void omitsStatusDefaultForKindWithoutOperator() {
        assertThat(defaultStatus(WebPage.class)).isNull();
    }

    @Test
    void omitsStatusDefaultIfTheOperatorWritesNoObservedGeneration() {
        assertThat(defaultStatus(OwnStatusTest.QuietLamps.class)).isNull();
    }

    @Test
    void omitsStatusDefaultWhenStatusHasRequiredFields() {
        assertThat(defaultStatus(Door.class)).isNull();
    }

    private static JsonNode defaultStatus(Class<?>... classes) {
        return Objects.requireNonNull(CrdGenerator.of(List.of(classes))
                        .getFirst()
                        .getSpec()
                        .getVersions()
                        .getFirst()
                        .getSchema()
                        .getOpenAPIV3Schema()
                        .getProperties()
                        .get("status"))
                .getDefault();
    }
}
