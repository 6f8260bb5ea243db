package io.davit.generator.crd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.generator.samples.cronjob.CronJob;
import io.davit.generator.samples.tenant.Tenant;
import io.davit.generator.samples.versions.CronJobV2;
import io.davit.generator.samples.webpage.WebPage;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionVersion;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CrdGeneratorTest {

    @Test
    void generatesCrdsForKindsReferencedByBeans() throws Exception {
        List<Class<?>> beans = List.of(
                String.class,
                Class.forName("io.davit.generator.samples.webpage.WebPages"),
                Class.forName("io.davit.generator.samples.sharedsecret.SharedSecrets"),
                Class.forName("io.davit.generator.samples.versions.CronJobVersions"));

        assertThat(CrdGenerator.of(beans))
                .extracting(crd -> crd.getMetadata().getName())
                .containsExactly("cronjobs.batch.example.com", "webpages.example.com");
    }

    @Test
    void generatesOneCrdForAllVersionsOfAKind() {
        CustomResourceDefinition crd =
                CrdGenerator.of(List.of(CronJob.class, CronJobV2.class)).getFirst();

        assertThat(crd.getSpec().getVersions())
                .extracting(CustomResourceDefinitionVersion::getName, CustomResourceDefinitionVersion::getStorage)
                .containsExactly(
                        org.assertj.core.groups.Tuple.tuple("v2", false),
                        org.assertj.core.groups.Tuple.tuple("v1", true));
    }

    @Test
    void kindIsClusterScopedUnlessItImplementsNamespaced() {
        assertThat(CrdGenerator.of(List.of(Tenant.class)).getFirst().getSpec().getScope())
                .isEqualTo("Cluster");
        assertThat(CrdGenerator.of(List.of(WebPage.class)).getFirst().getSpec().getScope())
                .isEqualTo("Namespaced");
    }

    @ParameterizedTest
    @ValueSource(classes = {Silent.class, Free.class, Tenant.class})
    void everyStatusHasTheStandardFields(Class<?> kind) {
        CustomResourceDefinitionVersion version = CrdGenerator.of(List.of(kind))
                .getFirst()
                .getSpec()
                .getVersions()
                .getFirst();
        JSONSchemaProps resource = version.getSchema().getOpenAPIV3Schema();

        assertThat(resource.getProperties().get("status")).isNotNull().satisfies(status -> {
            assertThat(status.getType()).isEqualTo("object");
            assertThat(status.getProperties()).containsKeys("conditions", "observedGeneration");
        });
        assertThat(version.getSubresources().getStatus()).isNotNull();
    }

    @Group("example.com")
    @Version("v1")
    static class Silent extends CustomResource<WebPage.Spec, Void> {
        private static final long serialVersionUID = 1;
    }

    @Group("example.com")
    @Version("v1")
    static class Free extends CustomResource<WebPage.Spec, JsonNode> {
        private static final long serialVersionUID = 1;
    }

    record UnconstrainedSpec(String one, String other) {}

    @ValidationRule("has(self.one) != has(self.other)")
    record SpecWithCelRule(String one, String other) {}

    @Group("example.com")
    @Version("v1")
    static class Easy extends CustomResource<UnconstrainedSpec, Void> {
        private static final long serialVersionUID = 1;
    }

    @Group("example.com")
    @Version("v1")
    static class Strict extends CustomResource<SpecWithCelRule, Void> {
        private static final long serialVersionUID = 1;
    }

    /** The API server rejects a default that violates a rule. */
    @Test
    void specIsOptionalIfAnEmptyOneIsValid() {
        assertThat(specSchema(Easy.class).getDefault()).isEmpty();
        assertThat(rootSchema(Easy.class).getRequired()).isEmpty();

        assertThat(specSchema(Strict.class).getDefault()).isNull();
        assertThat(rootSchema(Strict.class).getRequired()).containsExactly("spec");
    }

    private static JSONSchemaProps specSchema(Class<?> kind) {
        return Objects.requireNonNull(rootSchema(kind).getProperties().get("spec"));
    }

    private static JSONSchemaProps rootSchema(Class<?> kind) {
        return CrdGenerator.of(List.of(kind))
                .getFirst()
                .getSpec()
                .getVersions()
                .getFirst()
                .getSchema()
                .getOpenAPIV3Schema();
    }

    @Test
    void reportsConflictsBetweenVersions() {
        assertThatThrownBy(() -> CrdGenerator.of(List.of(WebPage.class, OtherPage.class)))
                .isInstanceOf(CrdGenerationException.class)
                .hasMessageContaining("webpages.example.com: its versions differ in their scope: Cluster (OtherPage), "
                        + "Namespaced (WebPage)")
                .hasMessageContaining(
                        "OtherPage and WebPage are all storage versions; set @Version(storage = false) on all but one");
    }

    @Group("example.com")
    static class Nameless extends CustomResource<WebPage.Spec, Void> {
        private static final long serialVersionUID = 1;
    }

    @Test
    void requiresAGroupAndAVersion() {
        assertThatThrownBy(() -> CrdGenerator.of(List.of(Nameless.class)))
                .isInstanceOf(CrdGenerationException.class)
                .hasMessageStartingWith("Nameless has no group or version");
    }

    @Group("example.com")
    @Version("v2")
    @Kind("WebPage")
    static class OtherPage extends CustomResource<WebPage.Spec, WebPage.Status> {
        private static final long serialVersionUID = 1;
    }
}
