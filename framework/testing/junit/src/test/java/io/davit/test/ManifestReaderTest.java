package io.davit.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ManifestReaderTest {

    private static final String A = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}";
    private static final String B = "{apiVersion: v1, kind: ConfigMap, metadata: {name: b}}";
    private static final String JSON =
            "{\"apiVersion\":\"v1\",\n\t\"kind\":\"ConfigMap\",\"metadata\":{\"name\":\"%s\"}}";

    static Stream<String> twoObjects() {
        return Stream.of(
                A + "\n---\n" + B,
                "\uFEFF---\r\n  # nothing\r\n--- # first\r\n" + A + "\r\n...\r\n---\r\n" + B + "\r\n---\r\n",
                JSON.formatted("a") + "\n" + JSON.formatted("b"),
                JSON.formatted("a") + "\n---\n" + JSON.formatted("b"),
                "apiVersion: v1\nkind: List\nitems:\n- &first " + A + "\n- {<<: *first, metadata: {name: b}}",
                "{apiVersion: v1, kind: ConfigMapList, items: [{metadata: {name: a}}, {metadata: {name: b}}]}");
    }

    @ParameterizedTest
    @MethodSource("twoObjects")
    void readsTheFormsThatKubectlReads(String text) {
        assertThat(read(text))
                .extracting(object -> object.getApiVersion() + " " + object.getKind() + " "
                        + object.getMetadata().getName())
                .containsExactly("v1 ConfigMap a", "v1 ConfigMap b");
    }

    @Test
    void readsScalarsAsKubectlDoes() {
        Map<String, Object> spec = read("""
                apiVersion: example.com/v1
                kind: Lamp
                metadata: {name: a}
                spec: {lit: yes, mode: 0644, since: 2026-01-01, time: 12:30, 80: http, text: "on"}
                """).getFirst().get("spec");

        assertThat(spec)
                .isEqualTo(Map.of(
                        "lit", true, "mode", 420, "since", "2026-01-01", "time", "12:30", "80", "http", "text", "on"));
    }

    @Test
    void tellsAFileNameWithSpacesFromYamlThatEndsWithOne() {
        assertThatThrownBy(() -> read("my lamp (copy).yaml")).hasMessageStartingWith("no file 'my lamp (copy).yaml'");
        assertThat(read("apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a.yaml"))
                .hasSize(1);
    }

    @Test
    void namesTheLineOfASyntaxError() {
        assertThatThrownBy(() -> read(A + "\n---\nkind: a: b"))
                .hasMessageContaining("cannot read the manifest: yaml: line 3");
    }

    private static List<GenericKubernetesResource> read(String text) {
        return ManifestReader.read(text, ManifestReaderTest.class, new KubernetesSerialization());
    }
}
