package io.davit.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.NotBlank;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ViolationsTest {

    public record Spec(
            @NotBlank String name, @Max(5) @Nullable Integer copies) {}

    @Group("test.example.com")
    @Version("v1")
    public static class Poster extends CustomResource<Spec, Void> implements Namespaced {
        private static final long serialVersionUID = 1;
    }

    private static Poster poster(String name, @Nullable Integer copies) {
        Poster poster = new Poster();
        poster.getMetadata().setName("one");
        poster.setSpec(new Spec(name, copies));
        return poster;
    }

    @Test
    void reportsTheSameViolationsAsTheApiServer() {
        assertThat(Violations.of(poster("Ahoy", 5))).isEmpty();
        assertThat(Violations.of(poster("Ahoy", 6)))
                .containsExactly(
                        "spec.copies: Invalid value: 6: spec.copies in body should be less than or equal to 5");
        assertThat(Violations.of(poster(" ", null))).singleElement().asString().contains("must not be blank");
    }
}
