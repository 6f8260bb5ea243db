package io.davit.admission.manifest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ManifestTreeReaderTest {

    private static final String CONFIG_MAP_YAML = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n";

    @TempDir
    private Path directory;

    @Test
    void readsEveryDocumentOrReportsItAsSkipped() throws IOException {
        write(
                "a.yaml",
                CONFIG_MAP_YAML.replace("kind", "knid") + "---\n" + CONFIG_MAP_YAML + "kind: Secret\n---\n---\n"
                        + CONFIG_MAP_YAML);
        write("b.json", "{\"apiVersion\":\"v1\",\"kind\":\"PodList\",\"items\":[{\"metadata\":{\"name\":\"b\"}}]}");
        write("chart/Chart.yaml", "apiVersion: v2\nname: web\n");
        write("chart/templates/web.yaml", "{{ include \"web\" . }}");
        write("chart/values.yaml", "kind: DaemonSet\nspec: {}\n");
        write("empty.yaml", "apiVersion: v1\nkind: List\nitems:\n");
        write("tsconfig.json", "{\"a\": [}");

        Documents documents = read(directory);

        assertThat(documents.manifests()).extracting(Manifest::title).containsExactly("ConfigMap a", "Pod b");
        assertThat(describeSkipped(documents))
                .satisfiesExactly(
                        each -> assertThat(each).startsWith("chart/templates:1 contains Helm templates"),
                        each -> assertThat(each).isEqualTo("chart/values.yaml:1 contains the values of a Helm chart"),
                        each -> assertThat(each)
                                .isEqualTo("invalid a.yaml:1 has no kind; its fields are apiVersion, knid, metadata"),
                        each -> assertThat(each).startsWith("invalid a.yaml:5 has duplicate keys"),
                        each -> assertThat(each).isEqualTo("chart/Chart.yaml:1 is not a Kubernetes object"),
                        each -> assertThat(each).startsWith("tsconfig.json:1 is not valid YAML"));
    }

    @Test
    void followsSymbolicLinksAndReadsEachFileOnce() throws IOException {
        write("shared/a.yaml", CONFIG_MAP_YAML);
        Path app = Files.createDirectory(directory.resolve("app"));
        Files.createSymbolicLink(app.resolve("again"), directory.resolve("shared"));
        Files.createSymbolicLink(app.resolve("linked"), directory.resolve("shared"));
        Files.createSymbolicLink(app.resolve("loop"), app);
        Files.createSymbolicLink(app.resolve("gone.yaml"), directory.resolve("gone"));

        Documents documents = read(Files.createSymbolicLink(directory.resolve("current"), app));

        assertThat(documents.manifests()).hasSize(1);
        assertThat(describeSkipped(documents)).containsExactly("invalid current/gone.yaml:1 is a broken symbolic link");
    }

    @Test
    void readsPlainKustomizationWithoutRunningKustomize() throws IOException {
        write("base/a.yaml", CONFIG_MAP_YAML);
        write("base/kustomization.yaml", "resources: [a.yaml]");
        write("app/kustomization.yaml", "resources: [../base]");

        assertThat(Manifests.read(directory.resolve("app")))
                .extracting(Manifest::file)
                .containsExactly(directory.resolve("base/a.yaml").toString());

        write("base/kustomization.yaml", "resources: [a.yaml, b.yaml]");
        assertThat(describeSkipped(read(directory)))
                .singleElement()
                .asString()
                .startsWith("invalid app/kustomization.yaml");
    }

    @Test
    void skipsKustomizationWithRemoteResources() throws IOException {
        write("a.yaml", CONFIG_MAP_YAML);
        write("patch.yaml", CONFIG_MAP_YAML);
        write("kustomization.yaml", "resources: [a.yaml, 'file:///no/such/repository']\npatches: [{path: patch.yaml}]");

        Documents documents = read(directory);

        assertThat(documents.manifests()).hasSize(1);
        assertThat(describeSkipped(documents))
                .satisfiesExactly(
                        each -> assertThat(each).startsWith("kustomization.yaml:1 cannot be built: file:"),
                        each -> assertThat(each).startsWith("patch.yaml:1 is an input of "));
        assertThatThrownBy(() -> Manifests.read(directory)).hasMessageContaining("cannot be built");
    }

    @Test
    @Tag("e2e")
    void buildsEachOverlay() throws IOException {
        write("base/a.yaml", CONFIG_MAP_YAML);
        write("base/kustomization.yaml", "resources: [a.yaml]");
        write("dev/kustomization.yaml", "resources: [../base]\nnamespace: dev");
        write("prod/kustomization.yaml", "resources: [../base]\nnamespace: prod\npatches: [{path: more.yaml}]");
        write("prod/more.yaml", CONFIG_MAP_YAML + "data: {size: large}");
        write("prod/stray.yaml", CONFIG_MAP_YAML);

        Documents documents = read(directory);

        assertThat(documents.skipped()).isEmpty();
        assertThat(documents.manifests())
                .extracting(each ->
                        each.title() + " " + each.object().at("/data/size").asString("small"))
                .containsExactly("ConfigMap dev/a small", "ConfigMap prod/a large", "ConfigMap a small");
    }

    private static Documents read(Path path) {
        return ManifestTreeReader.read(List.of(path), any -> false);
    }

    private List<String> describeSkipped(Documents documents) {
        return documents.skipped().stream()
                .map(each -> (each.invalid() ? "invalid " : "") + directory.relativize(Path.of(each.file())) + ":"
                        + each.line() + " " + each.reason())
                .toList();
    }

    private void write(String file, String text) throws IOException {
        Path path = directory.resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, text);
    }
}
