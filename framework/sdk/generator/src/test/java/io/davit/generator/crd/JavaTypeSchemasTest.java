package io.davit.generator.crd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.JsonNode;
import io.davit.generator.GoldenFiles;
import io.davit.generator.yaml.Yaml;
import io.fabric8.crd.generator.annotation.SchemaSwap;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import jakarta.validation.constraints.NotNull;
import java.math.BigDecimal;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class JavaTypeSchemasTest {

    public enum Size {
        SMALL,
        @JsonProperty("large")
        LARGE
    }

    public record Percent(@JsonValue int value) {}

    @ValidationRule(value = "self.from <= self.to", message = "a range ends after its start")
    public record Span(int from, int to) {}

    @SuppressWarnings("ArrayRecordComponent")
    public record Spec(
            @JsonPropertyDescription("How often.") Duration every,
            Instant at,
            LocalDate day,
            Quantity memory,
            IntOrString port,
            Optional<String> host,
            Optional<Span> span,
            Optional<List<Integer>> ports,
            @NotNull @Default("SMALL") Size size,
            @Default("{a: 1}") Map<String, Integer> numbers,
            Set<String> names,
            List<List<Boolean>> table,
            BigDecimal price,
            URI address,
            UUID id,
            byte[] data,
            Percent percent,
            JsonNode anything,
            HasMetadata object) {}

    @Group("test.example.com")
    @Version("v1")
    static class Thing extends CustomResource<Spec, Void> {
        private static final long serialVersionUID = 1;
    }

    @Test
    void schemasMatchTheSerializedForm() {
        GoldenFiles.assertMatches(
                "types.yaml", Yaml.serialize(specSchema(Thing.class).get("properties")));
    }

    public record Folder(String name, List<Folder> folders) {}

    @Group("test.example.com")
    @Version("v1")
    static class Disk extends CustomResource<Folder, Void> {
        private static final long serialVersionUID = 1;
    }

    @Test
    void rejectsRecursiveTypes() {
        assertThatThrownBy(() -> specSchema(Disk.class))
                .isInstanceOf(CrdGenerationException.class)
                .hasMessage(
                        "Disk.spec.folders[*]: a Folder is recursive, which a CRD schema cannot express; limit it with "
                                + "@SchemaSwap(originalType = Folder.class, fieldName = \"folders\", depth = 3) on Disk");
    }

    @Group("test.example.com")
    @Version("v1")
    @SchemaSwap(originalType = Folder.class, fieldName = "folders", depth = 1)
    static class CutDisk extends CustomResource<Folder, Void> {
        private static final long serialVersionUID = 1;
    }

    @Test
    void unrollsRecursiveTypesToTheConfiguredDepth() {
        assertThat(Yaml.serialize(specSchema(CutDisk.class).get("properties"))).isEqualTo("""
                folders:
                  items:
                    properties:
                      name:
                        type: string
                    type: object
                  type: array
                name:
                  type: string
                """);
    }

    public record Wrong(
            @Default("ten") int number,
            @Default("HUGE") Size size,
            @Default("[") List<String> list) {}

    @Group("test.example.com")
    @Version("v1")
    static class Mistaken extends CustomResource<Wrong, Void> {
        private static final long serialVersionUID = 1;
    }

    @Test
    void defaultsMustMatchTheFieldType() {
        assertThatThrownBy(() -> specSchema(Mistaken.class))
                .isInstanceOf(CrdGenerationException.class)
                .hasMessage("""
                        Mistaken.spec.number: the default 'ten' is not of type integer
                        Mistaken.spec.size: the default 'HUGE' is not one of SMALL, large
                        Mistaken.spec.list: the default '[' is not of type array""");
    }

    public sealed interface Unmarked permits Plain {}

    public record Plain(String name) implements Unmarked {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.CLASS)
    public interface ByClass {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    public interface Unlisted {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    @JsonSubTypes({@JsonSubTypes.Type(Count.class), @JsonSubTypes.Type(Amount.class)})
    public sealed interface Clashing {}

    public record Count(int size) implements Clashing {}

    public record Amount(String size) implements Clashing {}

    public static final class NoCreator {
        public final String name;

        NoCreator(String first, String last) {
            name = first + last;
        }
    }

    public record Computed(String name) {
        public boolean isLong() {
            return name.length() > 10;
        }
    }

    public record Unreadable(
            Unmarked unmarked,
            ByClass byClass,
            Unlisted unlisted,
            Clashing clashing,
            NoCreator noCreator,
            Computed computed,
            Map<LocalDate, String> byDay) {}

    @Group("test.example.com")
    @Version("v1")
    static class Unread extends CustomResource<Unreadable, Computed> {
        private static final long serialVersionUID = 1;
    }

    @Test
    void failsIfAValidValueCannotBeDeserialized() {
        assertThatThrownBy(() -> specSchema(Unread.class))
                .isInstanceOfSatisfying(
                        CrdGenerationException.class,
                        e -> assertThat(String.valueOf(e.getMessage()).lines())
                                .extracting(line -> line.substring(0, line.indexOf(':')))
                                .containsExactly(
                                        "Unread.spec.unmarked",
                                        "Unread.spec.byClass",
                                        "Unread.spec.unlisted",
                                        "Unread.spec.clashing.size",
                                        "Unread.spec.noCreator",
                                        "Unread.spec.computed.long",
                                        "Unread.spec.byDay"));
    }

    @Test
    void warnsAboutTypesTheApiServerCannotValidate() {
        List<String> warnings = new ArrayList<>();

        CrdGenerator.of(List.of(Thing.class), warnings::add);

        assertThat(warnings).singleElement().asString().startsWith("Thing.spec.address: the API server cannot check");
    }

    private static JsonNode specSchema(Class<?> kind) {
        return new com.fasterxml.jackson.databind.ObjectMapper()
                .valueToTree(CrdGenerator.of(List.of(kind)).getFirst())
                .at("/spec/versions/0/schema/openAPIV3Schema/properties/spec");
    }
}
