package io.davit.generator.build;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.generator.samples.cronjob.CronJob;
import io.davit.operator.Desired;
import io.davit.operator.FieldConversion;
import io.davit.operator.ListKeys;
import io.davit.operator.Operator;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.annotation.Bean;

class ApiChecksTest {
    @TempDir
    private Path directory;

    private final Map<String, String> settings = new HashMap<>();
    private final List<String> warnings = new ArrayList<>();

    record Port(String name, @Default("TCP") String protocol) {}

    @Group("example.org")
    @Version("v1")
    @Kind("Note")
    public static class Note extends CustomResource<Note.Spec, Void> implements Namespaced {
        private static final long serialVersionUID = 1;

        public record Spec(
                Integer replicas,
                @ListKeys({"name", "protocol"}) List<Port> ports) {}
    }

    @Group("example.org")
    @Version(value = "v1beta1", storage = false, deprecated = true)
    @Kind("Note")
    public static class OldNote extends CustomResource<OldNote.Spec, Void> implements Namespaced {
        private static final long serialVersionUID = 1;

        public record Spec(Integer size) {}
    }

    @Group("example.org")
    @Version("v1")
    @Kind("Note")
    public static class DefaultedNote extends CustomResource<DefaultedNote.Spec, Void> implements Namespaced {
        private static final long serialVersionUID = 1;

        public record Spec(@Default("3") Integer replicas, List<Port> ports) {}
    }

    @Group("example.org")
    @Version("v1")
    @Kind("Note")
    public static class WrongRule extends CustomResource<WrongRule.Spec, Void> implements Namespaced {
        private static final long serialVersionUID = 1;

        public record Spec(
                @ValidationRule("self.nmae != ''") Port port) {}
    }

    @Group("example.org")
    @Version("v1")
    @Kind("Note")
    public static class WrongKey extends CustomResource<WrongKey.Spec, Void> implements Namespaced {
        private static final long serialVersionUID = 1;

        public record Spec(@ListKeys("id") List<Port> ports) {}
    }

    @Group("other.example.net")
    @Version("v1")
    @Kind("Permit")
    public static class Permit extends CustomResource<Permit.Spec, Void> implements Namespaced {
        private static final long serialVersionUID = 1;

        public record Spec(String holder) {}
    }

    @Group("example.org")
    @Version("v1")
    @Kind("Note")
    public static class PodNote extends CustomResource<PodNote.Spec, Void> implements Namespaced {
        private static final long serialVersionUID = 1;

        public record Spec(@Default("3") Integer copies, PodTemplateSpec pod, Container sidecar) {}
    }

    @Group("example.org")
    @Version("v1")
    @Kind("Note")
    public static class FormerPodNote extends CustomResource<FormerPodNote.Spec, Void> implements Namespaced {
        private static final long serialVersionUID = 1;

        public record Spec(Integer copies, PodTemplateSpec pod, Container sidecar, String text, String title) {}
    }

    public static class Salted {
        private String salt = "";

        public String getSalt() {
            return salt;
        }
    }

    @Group("example.org")
    @Version("v1")
    @Kind("Note")
    public static class GetterNote extends CustomResource<GetterNote.Spec, Void> implements Namespaced {
        private static final long serialVersionUID = 1;

        public record Spec(Salted salted, IntSummaryStatistics library) {}
    }

    @Group("example.org")
    @Version("v1")
    @Kind("Note")
    public static class ComputedNote extends CustomResource<ComputedNote.Spec, Void> implements Namespaced {
        private static final long serialVersionUID = 1;

        public record Spec(String text) {
            public int getLength() {
                return text.length();
            }
        }
    }

    @Operator
    static class Notes {
        @Desired
        ConfigMap card(Note note) {
            return new ConfigMap();
        }
    }

    static class Versions {
        @Bean
        FieldConversion<OldNote, Note> conversion() {
            return FieldConversion.between(OldNote.class, Note.class);
        }
    }

    private List<String> generate(Class<?>... classes) throws IOException {
        Path root = Files.createTempDirectory(directory, "classes");
        for (Class<?> type : classes) {
            String file = type.getName().replace('.', '/') + ".class";
            Files.createDirectories(root.resolve(file).getParent());
            Files.copy(Path.of("target/test-classes", file), root.resolve(file));
        }
        settings.put("classes", root.toString());
        settings.put("definitions", directory.resolve("META-INF/fabric8").toString());
        Stream.of("chart", "baseline", "reference")
                .forEach(name -> settings.put(name, directory.resolve(name).toString()));
        warnings.clear();
        return Generation.run(settings, warnings::add);
    }

    private JsonNode crd(String name) throws IOException {
        return new KubernetesSerialization()
                .unmarshal(Files.readString(directory.resolve("META-INF/fabric8/" + name + "-v1.yml")), JsonNode.class);
    }

    @Test
    void saysWhatAConversionLacks() {
        assertThatThrownBy(() -> generate(Notes.class, OldNote.class))
                .hasMessageContainingAll("nothing converts v1beta1 to v1", "spec.size would be lost");
        assertThatThrownBy(() -> generate(Notes.class, Versions.class))
                .hasMessageContaining("Versions declares a conversion, which requires io.davit:davit-webhook");
    }

    @Test
    void preparesASingleVersionForARollback() throws IOException {
        generate(Notes.class);

        assertThat(directory.resolve("META-INF/davit/reconciled-resources.txt"))
                .hasContent("example.org v1 notes Note Namespaced v1");
        assertThat(directory.resolve("chart/files/rbac/watched.yaml")).content().contains("removed API versions");
    }

    @Test
    void rejectsMistypedCel() {
        assertThatThrownBy(() -> generate(WrongRule.class))
                .hasMessageContainingAll("notes.example.org", "undefined field 'nmae'");
    }

    @Test
    void shipsTheCrdOfAnotherGroupOnlyIfItIsDeclaredOrReleased() throws IOException {
        Path permits = directory.resolve("chart/files/crds/permits.other.example.net.yaml");
        generate(Notes.class, Permit.class);
        assertThat(permits).doesNotExist();
        assertThat(warnings)
                .anyMatch(each -> each.startsWith("permits.other.example.net") && each.contains("not shipped"));

        settings.putAll(Map.of("apiGroups", "example.org, other.example.net", "update", "true"));
        generate(Notes.class, Permit.class);
        assertThat(permits).content().contains("helm.sh/resource-policy: keep");

        settings.clear();
        generate(Notes.class, Permit.class);
        assertThat(permits).exists();
        assertThat(warnings).anyMatch(each -> each.contains("because the last release had it"));

        settings.put("apiGroups", "none");
        generate(Notes.class, Permit.class);
        assertThat(permits.getParent()).isEmptyDirectory();

        settings.put("apiGroups", "exmaple.org");
        assertThatThrownBy(() -> generate(Notes.class)).hasMessageContaining("'exmaple.org'");
    }

    @Test
    void reportsAChangedDefaultButNotTheRemovalOfADeprecatedVersion() throws IOException {
        settings.put("update", "true");
        generate(Note.class, OldNote.class);

        assertThat(generate(DefaultedNote.class))
                .singleElement()
                .asString()
                .contains("spec.replicas changes its default from none to 3");
    }

    @Test
    void listKeysWithoutADefaultBecomeRequired() throws IOException {
        generate(Note.class);

        JsonNode ports = crd("notes.example.org").findValue("ports");
        assertThat(ports.get("x-kubernetes-list-map-keys"))
                .map(JsonNode::asText)
                .containsExactly("name", "protocol");
        assertThat(ports.at("/items/required")).map(JsonNode::asText).containsExactly("name");
        assertThatThrownBy(() -> generate(WrongKey.class)).hasMessageContaining("@ListKeys has [id]");
    }

    @Test
    void embeddedTypesBecomeStrictOnlyOnRequest() throws IOException {
        generate(CronJob.class);
        JsonNode lenient = crd("cronjobs.batch.example.com");
        assertThat(lenient.findValues("x-kubernetes-list-map-keys")).hasSize(1);
        assertThat(warnings).singleElement().asString().contains("strictEmbeddedTypes");

        settings.put("strictEmbeddedTypes", "false");
        generate(CronJob.class);
        assertThat(crd("cronjobs.batch.example.com")).isEqualTo(lenient);
        assertThat(warnings).isEmpty();

        settings.put("strictEmbeddedTypes", "true");
        generate(CronJob.class);
        JsonNode strict = crd("cronjobs.batch.example.com");
        assertThat(strict.findValues("x-kubernetes-list-map-keys")).hasSizeGreaterThanOrEqualTo(26);
        assertThat(strict.findValue("secretKeyRef").get("required"))
                .map(JsonNode::asText)
                .containsExactly("key");
        assertThat(strict.findValue("ports")
                        .at("/items/properties/protocol/default")
                        .asText())
                .isEqualTo("TCP");
        assertThat(directory.resolve("META-INF/davit/strict-embedded-types.json"))
                .hasContent("{\"" + CronJob.class.getName() + "\":true}");
    }

    @Test
    void aPodTemplateNeedsOnlyWhatAMergeCannotSupply() throws IOException {
        settings.put("strictEmbeddedTypes", "true");
        generate(PodNote.class);

        JsonNode spec =
                crd("notes.example.org").at("/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties");
        JsonNode pod = spec.at("/pod/properties/spec");
        JsonNode container = pod.at("/properties/containers/items");
        assertThat(pod.path("required")).isEmpty();
        assertThat(container.path("required")).map(JsonNode::asText).containsExactly("name");
        assertThat(container.findValue("httpGet").path("required")).isEmpty();
        assertThat(container.at("/properties/volumeMounts/items/required"))
                .map(JsonNode::asText)
                .containsExactly("mountPath");
        assertThat(container.findValue("secretKeyRef").path("required"))
                .map(JsonNode::asText)
                .containsExactly("key");
        assertThat(spec.path("sidecar").findValue("httpGet").path("required"))
                .map(JsonNode::asText)
                .containsExactly("port");
    }

    @Test
    void rejectsAGetterOnlyIfJacksonCannotSetItAndTheClassCanBeChanged() throws IOException {
        generate(GetterNote.class);

        assertThat(crd("notes.example.org").findValue("salt").path("type").asText())
                .isEqualTo("string");
        assertThat(warnings).singleElement().asString().contains("spec.library.average", "@SchemaSwap");
        assertThatThrownBy(() -> generate(ComputedNote.class))
                .hasMessageContaining("spec.length: Spec has a getter but no way to set it");
    }

    @Test
    void groupsChangesByCauseWithTheLossesFirst() throws IOException {
        settings.putAll(Map.of("update", "true", "strictEmbeddedTypes", "false"));
        generate(FormerPodNote.class);
        settings.put("strictEmbeddedTypes", "true");

        assertThat(generate(PodNote.class))
                .map(line -> line.replaceAll("\\d+ fields", "N fields"))
                .containsExactly(
                        "each of notes.example.org v1 spec.text, spec.title was removed, so its stored values are pruned; keep it, or add a version",
                        "notes.example.org v1 spec.copies changes its default from none to 3, which changes the objects and manifests that omit it; keep it, or add a version",
                        "strictEmbeddedTypes adds the required fields, list keys and defaults of Kubernetes types to notes.example.org v1 spec.pod (N fields), spec.sidecar (N fields); fix the stored objects first, or set it to false");
    }

    @Test
    void writesAnApiReferenceThatNamesKubernetesTypes() throws IOException {
        generate(CronJob.class, Note.class, OldNote.class);

        assertThat(directory.resolve("reference/api.md"))
                .content()
                .contains(
                        "| `spec.jobTemplate` | JobTemplateSpec | required |",
                        "| `spec.ports[].protocol` | string | `TCP` |",
                        "`example.org/v1beta1` (deprecated)")
                .doesNotContain("spec.jobTemplate.spec");
    }
}
