package io.davit.generator.crd;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import io.fabric8.generator.annotation.Default;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Version;
import jakarta.validation.Constraint;
import jakarta.validation.constraints.AssertTrue;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotEmpty;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.hibernate.validator.constraints.time.DurationMin;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.annotation.JsonNaming;

class UnusedAnnotationsTest {
    @Constraint(validatedBy = {})
    @Retention(RetentionPolicy.RUNTIME)
    @interface Consistent {}

    @Consistent
    @JsonNaming
    record Bounds(int min, int max) {
        @AssertTrue
        @JsonIgnore
        public boolean isOrdered() {
            return min <= max;
        }
    }

    record Host(@JsonValue @NotBlank String value) {}

    /** Has the accessors that Lombok generates. */
    static class Options {
        @Default("true")
        private boolean isEncrypted;

        @NotEmpty
        private final List<@NotBlank String> names = new ArrayList<>();

        public boolean isEncrypted() {
            return isEncrypted;
        }

        public void setEncrypted(boolean encrypted) {
            isEncrypted = encrypted;
        }

        public List<String> getNames() {
            return names;
        }
    }

    @Group("example.org")
    @Version("v1")
    @Kind("Note")
    public static class Note extends CustomResource<Note.Spec, Void> implements Namespaced {
        private static final long serialVersionUID = 1;

        public record Spec(
                Bounds bounds,
                Host host,
                Options options,
                Map<@NotBlank String, @NotEmpty String> tags,
                @DurationMin(seconds = 1) Duration every,
                @JsonAlias("size") Integer replicas,
                @JsonFormat(pattern = "dd.MM.yyyy") LocalDate day,
                @JsonProperty("class") @NotBlank String className) {}
    }

    @Test
    void warnsOnceAboutEachAnnotationThatDoesNotReachTheCrd() {
        List<String> warnings = new ArrayList<>();

        CrdGenerator.of(List.of(Note.class), warnings::add);

        assertThat(warnings)
                .map(each -> each.substring(each.indexOf('@')).split("[,;]", 2)[0])
                .containsExactlyInAnyOrder(
                        "@Consistent on Bounds",
                        "@JsonNaming on Bounds",
                        "@AssertTrue on Bounds.isOrdered",
                        "@NotBlank on Host.value",
                        "@Default on Options.isEncrypted",
                        "@NotBlank on Options.names",
                        "@NotBlank on Spec.tags",
                        "@DurationMin runs only in the JVM",
                        "@JsonAlias on Spec.replicas",
                        "@JsonFormat on Spec.day");
    }
}
