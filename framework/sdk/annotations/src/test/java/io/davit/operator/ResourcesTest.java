package io.davit.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import org.junit.jupiter.api.Test;

class ResourcesTest {

    private static ConfigMap configMap(String name) {
        return new ConfigMapBuilder()
                .withNewMetadata()
                .withName(name)
                .endMetadata()
                .build();
    }

    /** Selectors contain these: a change would orphan the pods of every operator's users. */
    @Test
    void labelFormatIsStable() {
        assertThat(Resources.labels(configMap("hello")))
                .containsOnly(
                        entry("app.kubernetes.io/name", "configmap"), entry("app.kubernetes.io/instance", "hello"));
        assertThat(Resources.labels(configMap("a".repeat(70))))
                .containsEntry("app.kubernetes.io/instance", "a".repeat(52) + "-6bd5e50348");
    }

    @Test
    void truncatesLongNamesWithoutCollisions() {
        String one = Resources.name(configMap("a".repeat(60)), "html");
        String other = Resources.name(configMap("a".repeat(60)), "http");

        assertThat(Resources.name(configMap("hello"), "html")).isEqualTo("hello-html");
        assertThat(one).hasSizeLessThanOrEqualTo(63).startsWith("aaa").isNotEqualTo(other);
    }

    @Test
    void decodesSecretValues() {
        var secret = new SecretBuilder()
                .withNewMetadata()
                .withName("login")
                .endMetadata()
                .addToData("user", "YWxpY2U=")
                .build();

        assertThat(Resources.text(secret, "user")).isEqualTo("alice");
        assertThatThrownBy(() -> Resources.text(secret, "password"))
                .isInstanceOf(Waiting.class)
                .hasMessage("Secret login has no key 'password'");
    }
}
