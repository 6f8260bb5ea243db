package io.davit.generator.build;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.davit.generator.samples.schema.Schema;
import io.davit.generator.samples.webpage.WebPage;
import io.davit.generator.yaml.YamlDocuments;
import io.davit.operator.Admission;
import io.davit.operator.Check;
import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Webhook;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.KubernetesResource;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GenerationTest {

    private static final String WEB_PAGES_CRD_FILE = "definitions/webpages.example.com-v1.yml";

    @TempDir
    private Path project;

    private final Map<String, String> settings = new HashMap<>();
    private final List<String> warnings = new ArrayList<>();

    @BeforeEach
    void compile() throws IOException {
        copyClasses("io.davit.generator.samples.webpage.WebPages", WebPage.class.getName());
        for (String folder : List.of(
                "classes",
                "definitions",
                "chart",
                "additions",
                "baseline",
                "manifests",
                "bundle",
                "bundleFiles",
                "manifestValues")) {
            settings.put(folder, project.resolve(folder).toString());
        }
        settings.put("name", "web-pages");
        settings.put("version", "1.2");
    }

    private void copyClasses(String... classes) throws IOException {
        for (String name : classes) {
            String file = name.replace('.', '/') + ".class";
            Path copy = project.resolve("classes").resolve(file);
            Files.createDirectories(copy.getParent());
            try (InputStream in = getClass().getResourceAsStream("/" + file)) {
                assertThat(in).as(file).isNotNull();
                Files.write(copy, in.readAllBytes());
            }
        }
    }

    private List<String> generate() {
        return Generation.run(settings, warnings::add);
    }

    @Test
    void toleratesCrlfByteOrderMarksAndDsStoreFiles() throws IOException {
        write("additions/templates/NOTES.txt", "first\nsecond\n");
        generate();
        List<String> generated = listFiles("chart");
        write("additions/templates/NOTES.txt", "\uFEFFfirst\r\nsecond\r\n");
        write("chart/Chart.yaml", read("chart/Chart.yaml").replace("\n", "\r\n"));
        write("definitions/removed.example.com-v1.yml", read(WEB_PAGES_CRD_FILE).replace("\n", "\r\n"));
        Files.write(project.resolve("additions/.DS_Store"), new byte[] {0, (byte) 0xff});

        assertThat(generate()).isEmpty();

        assertThat(listFiles("chart")).isEqualTo(generated);
        assertThat(read("chart/templates/NOTES.txt")).isEqualTo("first\nsecond\n");
        assertThat(listFiles("definitions")).containsExactly("webpages.example.com-v1.yml");
    }

    @Test
    void writesCrdsAndAChart() throws IOException {
        assertThat(generate()).isEmpty();

        assertThat(warnings).isEmpty();
        assertThat(listFiles("definitions")).containsExactly("webpages.example.com-v1.yml");
        assertThat(listFiles("chart"))
                .contains("Chart.yaml", "values.yaml", "files/crds/webpages.example.com.yaml", "templates/rbac.yaml");
        assertThat(read("chart/Chart.yaml")).contains("name: web-pages\nversion: '1.2.0'\n");
    }

    @Test
    void rewritesOnlyChangedFiles() throws IOException {
        generate();
        var before = Files.getLastModifiedTime(project.resolve(WEB_PAGES_CRD_FILE));
        write("definitions/own.yml", "by hand");
        write("definitions/gone.example.com-v1.yml", read(WEB_PAGES_CRD_FILE));

        generate();

        assertThat(Files.getLastModifiedTime(project.resolve(WEB_PAGES_CRD_FILE)))
                .isEqualTo(before);
        assertThat(listFiles("definitions")).containsExactly("own.yml", "webpages.example.com-v1.yml");
    }

    @Test
    void addsTheAuthorsFilesToTheChart() throws IOException {
        write("additions/templates/extra.yaml", "kind: ConfigMap");
        write("additions/values.yaml", "replicas: 2");

        generate();

        assertThat(read("chart/templates/extra.yaml")).isEqualTo("kind: ConfigMap");
        assertThat(read("chart/values.yaml")).isEqualTo("replicas: 2");
    }

    @Test
    void doesNotOverwriteForeignChartFiles() throws IOException {
        write("chart/Chart.yaml", "name: mine");

        assertThatThrownBy(this::generate)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("contains files that Davit did not generate");
        assertThat(read("chart/Chart.yaml")).isEqualTo("name: mine");
    }

    @Test
    void aLibraryOfTypesGetsNoChart() throws IOException {
        Files.delete(project.resolve("classes/io/davit/generator/samples/webpage/WebPages.class"));

        generate();

        assertThat(listFiles("definitions")).hasSize(1);
        assertThat(project.resolve("chart")).doesNotExist();
    }

    @Test
    void findsTheOperatorsOfLibrariesAndOnlyTheirKinds() throws IOException {
        copyClasses(Schema.class.getName());
        settings.put("libraries", settings.put("classes", ""));

        generate();

        assertThat(listFiles("definitions")).containsExactly("webpages.example.com-v1.yml");
        assertThat(read("chart/files/rbac/watched.yaml")).contains("# WebPages.html");
    }

    @Test
    void mergesExtraValuesAndTheirSchema() throws IOException {
        write("additions/values.extra.yaml", "theme: dark\n");
        assertThatThrownBy(this::generate).hasMessageContaining("values.extra.schema.json");
        write("additions/values.extra.schema.json", "{\"theme\": {\"type\": \"string\"}}");

        generate();

        assertThat(listFiles("chart")).noneMatch(file -> file.startsWith("values.extra"));
        assertThat(read("chart/values.yaml")).contains("\nreplicas: 1\n").endsWith("\ntheme: dark\n");
        assertThat(new ObjectMapper()
                        .readTree(read("chart/values.schema.json"))
                        .get("properties")
                        .fieldNames())
                .toIterable()
                .contains("theme", "replicas");
    }

    @Test
    void requiresTheNewerOfTheConfiguredAndTheNeededKubernetes() throws IOException {
        settings.put("kubeVersion", "1.23");
        generate();
        assertThat(read("chart/Chart.yaml")).contains(">=1.25.0-0");

        settings.put("kubeVersion", "1.31");
        generate();
        assertThat(read("chart/Chart.yaml")).contains(">=1.31.0-0");
    }

    @Test
    void comparesWithTheBaseline() throws IOException {
        settings.put("update", "true");
        assertThat(generate()).isEmpty();
        settings.remove("update");
        write("baseline/README.md", "The last release.");
        String file = "baseline/webpages.example.com-v1.yml";
        write(
                file,
                read(file)
                        .replace(
                                "              html:\n",
                                "              font:\n                type: string\n              html:\n"));

        assertThat(generate())
                .containsExactly(
                        "webpages.example.com v1 spec.font was removed, so its stored values are pruned; keep it, or add a version");

        settings.put("update", "true");
        assertThat(generate()).hasSize(1);
        assertThat(generate()).isEmpty();
    }

    @Test
    void reportsANewVersionThatIsAlreadyTheStorageVersion() throws IOException {
        generate();
        write("baseline/webpages.yml", read(WEB_PAGES_CRD_FILE).replace("name: v1\n", "name: v1alpha1\n"));

        assertThat(generate()).anyMatch(change -> change.contains("v1 is new and already the storage version"));
    }

    @Test
    void probesFollowTheApplicationsManagementSettings() throws IOException {
        write("manifestValues", "probes: true");
        write("classes/application.yaml", """
                server.servlet.context-path: /shop
                management:
                  server: {port: "${PORT:9000}", basePath: /internal/}
                  endpoints.web: {base-path: /, path-mapping: {health: healthz}}
                ---
                spring.config.activate.on-profile: local
                management.server.port: 9999
                """);
        generate();
        assertThat(read("manifests/operator.yaml"))
                .contains("containerPort: 9000", "/internal/healthz/readiness")
                .doesNotContain("/actuator");

        write("classes/application.properties", "server.port=9000");
        generate();
        assertThat(read("manifests/operator.yaml")).contains("/shop/healthz/liveness");

        write("classes/application.properties", "management.server.base-path=${UNKNOWN}");
        generate();
        assertThat(warnings).singleElement().asString().contains("management.server.base-path is '${UNKNOWN}'");
    }

    /** A queue of messages. */
    @Group("example.com")
    @Version("v1")
    static class Queue extends CustomResource<Queue.Spec, Queue.Status> {
        private static final long serialVersionUID = 1;

        /**
         * @param size The length of the {@link Queue}, which is
         *     &lt; {@code 100}.
         * @param owner Overridden.
         */
        record Spec(
                int size,
                @JsonPropertyDescription("The team.") String owner) {}

        static class Status {
            /** Whether it is <b>full</b>.<p>Read-only. */
            private boolean full;

            public boolean isFull() {
                return full;
            }
        }
    }

    @Test
    void javadocBecomesDescriptions() throws IOException {
        copyClasses(Queue.class.getName());
        settings.put("sources", "src/test/java");
        generate();

        assertThat(parseYaml(read("definitions/queues.example.com-v1.yml")).findValuesAsText("description"))
                .contains(
                        "A queue of messages.",
                        "The length of the Queue, which is < 100.",
                        "The team.",
                        "Whether it is full.\n\nRead-only.")
                .doesNotContain("Overridden.");
    }

    @Test
    void rejectsAnUnrelatedBaseline() throws IOException {
        write("baseline/values.yaml", "a: b");

        assertThatThrownBy(this::generate)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("values.yaml: not a CustomResourceDefinition");
    }

    @Operator
    static class Mistaken {
        @Desired
        ConfigMap html(WebPage page, String other) {
            return new ConfigMap();
        }
    }

    @Test
    void reportsEachErrorOnOneLine() throws IOException {
        copyClasses(Mistaken.class.getName());

        assertThatThrownBy(this::generate)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("Mistaken.html: no method named 'other' provides this parameter");
        assertThat(project.resolve("definitions")).doesNotExist();
    }

    @Webhook(name = "colours")
    static class Colours {
        @Check
        void blue(WebPage page) {}
    }

    @Operator
    static class Owners {
        @Check
        void owner(WebPage page, Admission<WebPage> admission) {}

        @Desired
        ConfigMap html(WebPage page) {
            return new ConfigMap();
        }
    }

    @Test
    void rejectsChecksThatWouldNeverBeCalled() throws IOException {
        copyClasses(Colours.class.getName(), Owners.class.getName());

        assertThatThrownBy(this::generate)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(
                        "Colours is a @Webhook, which requires io.davit:davit-webhook; add the dependency")
                .hasMessageContaining(
                        "Owners.owner takes an Admission, which requires io.davit:davit-webhook; add the dependency");
    }

    @Group("cert-manager.io")
    @Version("v1")
    static class Issuer extends CustomResource<Void, Void> {
        private static final long serialVersionUID = 1;
    }

    @Operator
    static class Issuers {
        @Desired
        Issuer issuer(Schema schema) {
            return new Issuer();
        }
    }

    @Test
    void generatesNoCrdsForForeignKinds() throws IOException {
        copyClasses(Issuer.class.getName(), Issuers.class.getName());

        generate();

        assertThat(listFiles("definitions"))
                .containsExactly("schemas.example.com-v1.yml", "webpages.example.com-v1.yml");
    }

    private static final String SOURCE_CRD = """
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: webpages.example.com, resourceVersion: "7"}
            spec:
              group: example.com
              scope: Namespaced
              names: {kind: WebPage, plural: webpages}
              versions:
              - name: v1
                served: true
                storage: true
                subresources:
                  status: {}
                  scale: {specReplicasPath: .spec.copies, statusReplicasPath: .status.copies}
                schema:
                  openAPIV3Schema:
                    type: object
                    properties:
                      spec:
                        type: object
                        required: []
                        x-kubernetes-validations: [{rule: self.copies > 0}]
                        properties:
                          copies: &number {type: integer, default: 2, maximum: 9223372036854775807}
                          spares: *number
            status: {storedVersions: [v1]}
            """;

    private void addSource(String text) throws IOException {
        write("api/all.yaml", "kind: Namespace\n---\n" + text);
        settings.put("crdSources", project.resolve("api").toString());
    }

    @Test
    void shipsASourceCrdUnchanged() throws IOException {
        addSource(SOURCE_CRD);

        generate();

        assertThat(warnings).isEmpty();
        for (String file : List.of(
                WEB_PAGES_CRD_FILE,
                "chart/files/crds/webpages.example.com.yaml",
                "manifests/crds.yaml",
                "bundle/manifests/webpages.example.com.customresourcedefinition.yaml")) {
            assertThat(parseYaml(read(file)).get("spec"))
                    .as(file)
                    .isEqualTo(parseYaml(SOURCE_CRD).get("spec"));
            assertThat(read(file)).doesNotContain("resourceVersion", "storedVersions");
        }
    }

    @Test
    void rejectsSourcesThatAreMissingAmbiguousOrForOtherClasses() throws IOException {
        settings.put("crdSources", project.resolve("api").toString());
        assertThatThrownBy(this::generate).hasMessageEndingWith("api does not exist");

        addSource(SOURCE_CRD.replace("name: v1", "name: v2").replace("Namespaced", "Cluster"));
        assertThatThrownBy(this::generate)
                .hasMessageContaining("WebPage has the version v1, but its CRD in")
                .hasMessageContaining("WebPage has the scope Namespaced");

        write("api/old.yml", SOURCE_CRD);
        assertThatThrownBy(this::generate).hasMessageContaining("define WebPage differently");
    }

    @JsonPropertyOrder("size")
    @JsonDeserialize(using = JsonDeserializer.None.class)
    static class CacheSpec implements KubernetesResource {
        private static final long serialVersionUID = 1;
        public int size;
    }

    @Group("example.com")
    @Version("v1")
    static class Cache extends CustomResource<CacheSpec, Void> {
        private static final long serialVersionUID = 1;
    }

    @Test
    void warnsWhenItRegeneratesTheCrdOfGeneratedClasses() throws IOException {
        copyClasses(Cache.class.getName());

        generate();

        assertThat(warnings).singleElement().asString().startsWith("Cache appears to be generated from a CRD");
    }

    @Test
    void rendersManifestsWithTheProjectsTemplatesAndValues() throws IOException {
        write("additions/templates/extra.yaml", """
                kind: ConfigMap
                metadata: {name: {{ include "davit.name" . }}-extra}
                data:
                  {{- range $index, $name := .Values.watchNamespaces }}
                  {{ $name }}: {{ if eq $index 0 }}first{{ else if $name }}{{ upper $name | quote }}{{ end }}
                  {{- end }}
                """);
        write("manifestValues", "watchNamespaces: [red, blue]\nimage: {tag: stable}");

        generate();

        assertThat(parseYaml(read("manifests/kustomization.yaml")).get("resources"))
                .map(JsonNode::asText)
                .containsExactly("crds.yaml", "namespace.yaml", "operator.yaml");
        assertThat(read("manifests/operator.yaml"))
                .contains("namespace: web-pages-system", "namespace: blue", "web-pages:stable", "name: web-pages-extra")
                .contains("red: first\n  blue: BLUE\n")
                .doesNotContain("helm.sh", "kind: ClusterRoleBinding");

        settings.put("namespace", "shared");
        generate();
        assertThat(listFiles("manifests")).doesNotContain("namespace.yaml");
        assertThat(read("manifests/operator.yaml")).contains("namespace: shared");
    }

    @Test
    void aRenderErrorIsAWarningUnlessTheFormatIsConfigured() throws IOException {
        generate();
        write("additions/templates/extra.yaml", "{{ randAlpha 8 }}");

        generate();

        assertThat(warnings)
                .hasSize(2)
                .allMatch(text -> text.contains("templates/extra.yaml: the function randAlpha is not supported"));
        assertThat(listFiles("manifests")).isEmpty();
        write("manifestValues", "image: {tga: a}");
        assertThatThrownBy(this::generate)
                .hasMessage("cannot generate the plain manifests: the chart has no value image.tga");
    }

    @Test
    void doesNotOverwriteForeignManifests() throws IOException {
        write("manifests/kustomization.yaml", "mine");

        assertThatThrownBy(this::generate).hasMessageContaining("contains files that Davit did not generate");
        assertThat(read("manifests/kustomization.yaml")).isEqualTo("mine");
    }

    @Test
    void bundlesANamespacedOperatorForEveryInstallMode() throws IOException {
        write("bundleFiles/clusterserviceversion.yaml", "spec: {provider: {name: Acme}}");
        write(
                "bundleFiles/metadata/annotations.yaml",
                "annotations: {operators.operatorframework.io.bundle.channels.v1: fast}");

        generate();

        assertThat(listFiles("bundle"))
                .containsExactly(
                        "bundle.Dockerfile",
                        "manifests/web-pages-system-web-pages-aggregate-to-view.clusterrole.yaml",
                        "manifests/web-pages.clusterserviceversion.yaml",
                        "manifests/webpages.example.com.customresourcedefinition.yaml",
                        "metadata/annotations.yaml");
        assertThat(read("bundle/bundle.Dockerfile")).contains("channels.v1=\"fast\"");
        String text = read("bundle/manifests/web-pages.clusterserviceversion.yaml");
        JsonNode spec = parseYaml(text).get("spec");
        assertThat(text)
                .contains("name: web-pages.v1.2.0", "olm.targetNamespaces")
                .doesNotContain("olm-target-namespace", "runAsUser");
        assertThat(spec.at("/provider/name").asText()).isEqualTo("Acme");
        assertThat(spec.get("installModes").findValuesAsText("supported")).containsOnly("true");
        assertThat(spec.at("/install/spec/permissions/0/rules").toString()).contains("webpages/status", "leases");
        assertThat(spec.at("/install/spec").has("clusterPermissions")).isFalse();
    }

    @Test
    void bundlesAnExampleOfEachKind() throws IOException {
        copyClasses("io.davit.generator.samples.tenant.Tenants");
        write(
                "bundleFiles/examples/page.yaml",
                "{apiVersion: example.com/v1, kind: WebPage, metadata: {name: a, namespace: b}, spec: {html: Hi}}");

        generate();

        JsonNode version = parseYaml(read("bundle/manifests/web-pages.clusterserviceversion.yaml"));
        assertThat(parseYaml(version.at("/metadata/annotations/alm-examples").asText()))
                .isEqualTo(parseYaml("""
                - {apiVersion: example.com/v1, kind: WebPage, metadata: {name: a}, spec: {html: Hi}}
                - {apiVersion: example.com/v1, kind: Tenant, metadata: {name: example}, spec: {}}
                """));
        assertThat(listFiles("bundle")).noneMatch(path -> path.startsWith("examples"));

        write("bundleFiles/examples/page.yaml", "{apiVersion: example.com/v2, kind: WebPage}");
        generate();

        assertThat(warnings).anyMatch(text -> text.contains("examples/page.yaml: no CRD of the bundle serves"));
    }

    @Test
    void bundlesAClusterScopedKindForAllNamespacesOnly() throws IOException {
        copyClasses("io.davit.generator.samples.tenant.Tenants");

        generate();

        JsonNode spec = parseYaml(read("bundle/manifests/web-pages.clusterserviceversion.yaml"))
                .get("spec");
        assertThat(spec.get("installModes").findValuesAsText("supported"))
                .containsExactly("false", "false", "false", "true");
        assertThat(spec.at("/install/spec/clusterPermissions/0/rules").toString())
                .contains("tenants")
                .doesNotContain("webpages");
    }

    private static JsonNode parseYaml(String yaml) {
        return new ObjectMapper()
                .valueToTree(YamlDocuments.parse("a file", yaml).getFirst());
    }

    private List<String> listFiles(String folder) throws IOException {
        Path root = project.resolve(folder);
        try (Stream<Path> files = Files.walk(root)) {
            return files.filter(Files::isRegularFile)
                    .map(file -> root.relativize(file).toString())
                    .sorted()
                    .toList();
        }
    }

    private String read(String file) throws IOException {
        return Files.readString(project.resolve(file));
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(project.resolve(file).getParent());
        Files.writeString(project.resolve(file), text);
    }
}
