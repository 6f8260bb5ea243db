package io.davit.backup.content;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.operator.client.ApiResource;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ObjectPageTest {

    private static final ApiResource CONFIG_MAPS =
            new ApiResource("", "v1", "configmaps", "ConfigMap", true, Set.of("list"));

    private static Map<String, String> split(String page) throws IOException {
        Map<String, String> objects = new LinkedHashMap<>();
        ObjectPage.split(
                CONFIG_MAPS,
                toInputStream(page),
                (path, json) -> objects.put(path.path(), new String(json, StandardCharsets.UTF_8)));
        return objects;
    }

    @Test
    void splitsAListAndSetsEachItemsKind() throws IOException {
        String page = """
                {"kind":"ConfigMapList","metadata":{"resourceVersion":"7"},"items":[\
                {"metadata":{"name":"a","namespace":"shop","labels":{"name":"x"}},"data":{"price":"5 €"}},\
                {"kind":"ConfigMap","apiVersion":"v1","metadata":{"namespace":"shop","name":"b"}}]}""";

        assertThat(split(page))
                .containsEntry("objects/core/v1/configmaps/shop/a", """
                        {"kind":"ConfigMap","apiVersion":"v1",\
                        "metadata":{"name":"a","namespace":"shop","labels":{"name":"x"}},"data":{"price":"5 €"}}""")
                .containsEntry("objects/core/v1/configmaps/shop/b", """
                        {"kind":"ConfigMap","apiVersion":"v1","metadata":{"namespace":"shop","name":"b"}}""")
                .hasSize(2);
    }

    @Test
    void readsListMetadataAtAnyPosition() throws IOException {
        String page = """
                {"items":[{"metadata":{"name":"a"}}],"metadata":{"continue":"next","resourceVersion":"9"}}""";

        assertThat(ObjectPage.split(CONFIG_MAPS, toInputStream(page), (path, json) -> {}))
                .isEqualTo(new ObjectPage.ListMetadata("9", "next"));
    }

    private static InputStream toInputStream(String page) {
        return new ByteArrayInputStream(page.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void copiesObjectsOfAnySizeExactly() throws IOException {
        List<String> objects = IntStream.range(0, 60)
                .mapToObj(i -> "{\"kind\":\"ConfigMap\",\"metadata\":{\"name\":\"m%d\"},\"data\":{\"a\":\"%s\"}}"
                        .formatted(i, "€x".repeat(i * i * i % 30_011)))
                .toList();

        assertThat(split("{\"items\":[\n " + String.join(" ,\n", objects) + "]}\n")
                        .values())
                .containsExactlyElementsOf(objects);
    }

    @Test
    void rejectsEveryTruncatedPage() {
        String page = "{\"metadata\":{\"resourceVersion\":\"7\"},\"items\":[{\"metadata\":{\"name\":\"a\"}}]}";
        for (int length = 0; length < page.length(); length++) {
            String truncated = page.substring(0, length);
            assertThatThrownBy(() -> split(truncated), "%s", truncated).isInstanceOf(IOException.class);
        }
    }

    @Test
    void rejectsNonListInput() {
        assertThatThrownBy(() -> split("[]"))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("expected a list of objects");
    }

    @Test
    void pathsRoundTrip() {
        ObjectPath inNamespace = new ObjectPath("apps", "v1", "deployments", "shop", "web");
        ObjectPath clusterScoped = new ObjectPath("", "v1", "namespaces", null, "shop");

        assertThat(ObjectPath.parse(inNamespace.path())).contains(inNamespace);
        assertThat(ObjectPath.parse(clusterScoped.path())).contains(clusterScoped);
        assertThat(ObjectPath.parse("volumes/shop/data/how.json")).isEmpty();
        assertThat(inNamespace).hasToString("deployments.apps/shop/web");
        assertThat(inNamespace.url()).isEqualTo("/apis/apps/v1/namespaces/shop/deployments/web");
        assertThat(clusterScoped.url()).isEqualTo("/api/v1/namespaces/shop");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "objects/core/v1%2Fnamespaces%2Fvictim%2Fsecrets?x=/configmaps/mine/login",
                "objects/core/v1/configmaps/mine?x=/login",
                "objects/core/../configmaps/mine/login",
                "objects/core/v1/configmaps/mine/..",
                "objects/core/v1/configmaps/mine/"
            })
    void rejectsPathTraversal(String path) {
        assertThat(ObjectPath.parse(path)).isEmpty();
    }

    @Test
    void escapesNamesInUrls() {
        assertThat(ObjectPath.parse("objects/core/v1/nodes/system:node")
                        .orElseThrow()
                        .url())
                .isEqualTo("/api/v1/nodes/system%3Anode");
        assertThat(ObjectPath.parse("objects/core/v1/secrets/mine/a?b=%2F")
                        .orElseThrow()
                        .url())
                .isEqualTo("/api/v1/namespaces/mine/secrets/a%3Fb%3D%252F");
    }
}
