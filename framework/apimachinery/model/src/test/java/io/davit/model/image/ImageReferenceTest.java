package io.davit.model.image;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ImageReferenceTest {

    @ParameterizedTest
    @CsvSource({
        "nginx, docker.io/library/nginx:latest",
        "shop/web:1, docker.io/shop/web:1",
        "localhost:5000/web, localhost:5000/web:latest",
        "docker.io/nginx@sha256:00, docker.io/library/nginx@sha256:00",
        "Registry.example:443/web:1@sha512:00, Registry.example:443/web:1@sha512:00"
    })
    void qualifiesShortNames(String name, String qualified) {
        assertThat(ImageReference.of(name)).hasToString(qualified);
    }

    @ParameterizedTest
    @ValueSource(strings = {"nginx:1", "Docker.io:443/nginx", "index.docker.io/library/nginx"})
    void normalizesEquivalentDigestReferences(String name) {
        String digest = "@sha256:" + "a".repeat(64);

        assertThat(ImageReference.parse(name + digest).orElseThrow()).hasToString("docker.io/library/nginx" + digest);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/", "Web", "web:", "web@", "web@sha256:00", "a.example/../web", "user@a.example/web"})
    void onlyStrictParsingRejectsInvalidReferences(String name) {
        assertThat(ImageReference.of(name).registry()).isNotEmpty();
        assertThat(ImageReference.parse(name)).isEmpty();
    }
}
