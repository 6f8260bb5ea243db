package io.davit.model.image;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.image.DockerKeyring.Credential;
import java.util.Base64;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DockerKeyringTest {

    private final DockerKeyring keyring = new DockerKeyring();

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
        "registry.example.other/web, ''",
        "Registry.example:443/web, registry",
        "app-1-eu.example/web, partial",
        "app-eu.example/web, ''",
        "app-1-eu:5000/web, ''"
    })
    void returnsOnlyCredentialsMatchingImageRegistry(String image, String users) {
        addSecret(".dockerconfigjson", """
                {"auths": {"https://index.docker.io/v1/": {"username": "hub"},
                  "registry.example": {"username": "registry"}, "registry.example/team": {"username": "team"},
                  "*.registry.example": {"username": "wildcard"}, "app-*-eu.*": {"username": "partial"}}}""");

        assertThat(keyring.lookup(ImageReference.of(image)).stream()
                        .map(Credential::username)
                        .collect(Collectors.joining(" ")))
                .isEqualTo(users);
    }

    @Test
    void skipsMalformedSecretAndDecodesLegacyDockercfg() {
        assertThat(addSecret(".dockerconfigjson", "{secret")).isFalse();
        assertThat(addSecret(".dockercfg", "{\"docker.io\": {\"auth\": \"" + base64("jane:a:b") + "\"}}"))
                .isTrue();

        assertThat(keyring.lookup(ImageReference.of("nginx")))
                .containsExactly(new Credential("jane", "a:b", ""))
                .hasToString("[Credential[jane]]");
    }

    @Test
    void dropsThePlaceholderUserOfAnIdentityToken() {
        addSecret(".dockercfg", "{\"docker.io\": {\"identitytoken\": \"t\", \"auth\": \"" + base64("0000:") + "\"}}");

        assertThat(keyring.lookup(ImageReference.of("nginx"))).containsExactly(new Credential("", "", "t"));
    }

    private boolean addSecret(String key, String json) {
        return keyring.add(each -> each.equals(key) ? base64(json) : "");
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }
}
