package io.davit.cri.pods;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.cri.api.CriClient;
import io.davit.cri.api.CriProto.AuthConfig;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImagesTest {

    @ParameterizedTest
    @CsvSource({
        "nginx, docker.io/library/nginx:latest",
        "shop/web:1, docker.io/shop/web:1",
        "localhost:5000/web, localhost:5000/web:latest",
        "docker.io/nginx@sha256:00, docker.io/library/nginx@sha256:00"
    })
    void shortNamesAreQualified(String name, String qualified) {
        assertThat(ImageName.qualified(name)).isEqualTo(qualified);
    }

    @ParameterizedTest
    @CsvSource({
        "nginx, hub",
        "registry.example/web, registry",
        "registry.example/team/web:1, team registry",
        "registry.example/team:1@sha256:00, team registry",
        "index.docker.io/shop/web, hub",
        "eu.registry.example/web, wildcard",
        "a.eu.registry.example/web, ''",
        "eu.registry.example:5000/web, ''",
        "registry.example/teammate/web, registry",
        "registry.example:5000/web, ''",
        "registry.example.other/web, ''"
    })
    void credentialsGoOnlyToTheirRegistry(String image, String user) {
        String config = """
                {"auths": {"https://index.docker.io/v1/": {"username": "hub"}, "registry.example": {"username": "registry"}, "registry.example/team": {"username": "team"}, "*.registry.example": {"username": "wildcard"}}}""";
        Secret secret = new SecretBuilder()
                .addToData(".dockerconfigjson", Base64.getEncoder().encodeToString(config.getBytes(UTF_8)))
                .build();

        assertThat(PullSecrets.matching(List.of(secret), image).stream()
                        .map(AuthConfig::getUsername)
                        .collect(Collectors.joining(" ")))
                .isEqualTo(user);
    }

    @Test
    void onlyOldPulledUnusedImagesAreCollectedAndNoMoreThanNeeded(@TempDir Path folder) throws IOException {
        Instant now = Instant.parse("2026-01-01T12:00:00Z");
        try (CriClient unconnected = new CriClient(folder.resolve("socket"))) {
            PulledImages pulled = new PulledImages(folder, unconnected);
            for (Map.Entry<String, Integer> age : Map.of("used", 50, "oldest", 40, "older", 30, "old", 20, "new", 1)
                    .entrySet()) {
                pulled.add(age.getKey());
                Files.setLastModifiedTime(
                        folder.resolve(age.getKey()), FileTime.from(now.minus(Duration.ofMinutes(age.getValue()))));
            }
            List<CriClient.Image> all = Stream.of("loaded", "new", "old", "older", "oldest", "used")
                    .map(id -> new CriClient.Image(id, List.of(), 10, Optional.empty(), ""))
                    .toList();

            assertThat(pulled.unused(all, Set.of("used"), 15, now))
                    .extracting(CriClient.Image::id)
                    .containsExactly("oldest", "older");
            assertThat(pulled.unused(all, Set.of("used"), 1_000, now))
                    .extracting(CriClient.Image::id)
                    .containsExactly("oldest", "older", "old");
        }
    }
}
