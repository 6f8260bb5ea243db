package io.davit.generator.build;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.davit.generator.crd.SourceCrd;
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
    private Path projectDirectory;

    private final Map<String, String> settings = new HashMap<>();
    private final List<String> warnings = new ArrayList<>();

    @BeforeEach
    void setUpProject() throws IOException {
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
            settings.put(folder, projectDirectory.resolve(folder).toString());
        }
        settings.put("name", "web-pages");
        settings.put("version", "1.2");
    }

    private void copyClasses(String... classes) throws IOException {
        for (String name : classes) {
            String file = name.replace('.', '/') + ".class";
            Path copy = projectDirectory.resolve("classes").resolve(file);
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
        writeProjectFile("additions/templates/NOTES.txt", "first\nsecond\n");
        generate();
        List<String> generated = listFiles("chart");
        writeProjectFile("additions/templates/NOTES.txt", "\uFEFFfirst\r\nsecond\r\n");
        writeProjectFile("chart/Chart.yaml", readProjectFile("chart/Chart.yaml").replace("\n", "\r\n"));
        writeProjectFile(
                "definitions/removed.example.com-v1.yml",
                readProjectFile(WEB_PAGES_CRD_FILE).replace("\n", "\r\n"));
        Files.write(projectDirectory.resolve("additions/.DS_Store"), new byte[] {0, (byte) 0xff});

        assertThat(generate()).isEmpty();

        assertThat(listFiles("chart")).isEqualTo(generated);
        assertThat(readProjectFile("chart/templates/NOTES.txt")).isEqualTo("first\nsecond\n");
        assertThat(listFiles("definitions")).containsExactly("webpages.example.com-v1.yml");
    }

    @Test
    void warnsAboutAnAggregatedRoleForARemovedCrd() throws IOException {
        writeProjectFile(
                "additions/files/rbac/aggregated.yaml",
                "view: [webpages.example.com, blogs.example.com]\r\nedit:\r\n- blogs.example.com\r\nadmin:\r\n");

        generate();

        assertThat(warnings)
                .singleElement()
                .asString()
                .startsWith("files/rbac/aggregated.yaml grants access to blogs.example.com, which is not a CRD");
    }

    @Test
    void writesCrdsAndAChart() throws IOException {
        assertThat(generate()).isEmpty();

        assertThat(warnings).isEmpty();
        assertThat(listFiles("definitions")).containsExactly("webpages.example.com-v1.yml");
        assertThat(listFiles("chart"))
                .contains("Chart.yaml", "values.yaml", "files/crds/webpages.example.com.yaml", "templates/rbac.yaml");
        assertThat(readProjectFile("chart/Chart.yaml")).contains("name: web-pages\nversion: '1.2.0'\n");
    }

    @Test
    void rewritesOnlyChangedFiles() throws IOException {
        generate();
        var before = Files.getLastModifiedTime(projectDirectory.resolve(WEB_PAGES_CRD_FILE));
        writeProjectFile("definitions/own.yml", "by hand");
        writeProjectFile("definitions/gone.example.com-v1.yml", readProjectFile(WEB_PAGES_CRD_FILE));

        generate();

        assertThat(Files.getLastModifiedTime(projectDirectory.resolve(WEB_PAGES_CRD_FILE)))
                .isEqualTo(before);
        assertThat(listFiles("definitions")).containsExactly("own.yml", "webpages.example.com-v1.yml");
    }

    @Test
    void addsProjectFilesToChart() throws IOException {
        writeProjectFile("additions/templates/extra.yaml", "kind: ConfigMap");
        writeProjectFile("additions/values.yaml", "replicas: 2");

        generate();

        assertThat(readProjectFile("chart/templates/extra.yaml")).isEqualTo("kind: ConfigMap");
        assertThat(readProjectFile("chart/values.yaml")).isEqualTo("replicas: 2");
    }

    @Test
    void doesNotOverwriteHandWrittenChart() throws IOException {
        writeProjectFile("chart/Chart.yaml", "name: mine");

        assertThatThrownBy(this::generate)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("contains files that Davit did not generate");
        assertThat(readProjectFile("chart/Chart.yaml")).isEqualTo("name: mine");
    }

    @Test
    void skipsChartForProjectWithoutOperators() throws IOException {
        Files.delete(projectDirectory.resolve("classes/io/davit/generator/samples/webpage/WebPages.class"));

        generate();

        assertThat(listFiles("definitions")).hasSize(1);
        assertThat(projectDirectory.resolve("chart")).doesNotExist();
    }

    @Test
    void generatesLibraryCrdsOnlyForReconciledKinds() throws IOException {
        copyClasses(Schema.class.getName());
        settings.put("libraries", settings.put("classes", ""));

        generate();

        assertThat(listFiles("definitions")).containsExactly("webpages.example.com-v1.yml");
        assertThat(readProjectFile("chart/files/rbac/watched.yaml")).contains("# WebPages.html");
    }

    @Test
    void writesTheRolesOfTargetsApartFromTheOperatorsManifests() throws IOException {
        generate();
        assertThat(listFiles("manifests")).noneMatch(file -> file.startsWith("targets"));
        Files.delete(projectDirectory.resolve("classes/io/davit/generator/samples/webpage/WebPages.class"));
        copyClasses("io.davit.generator.samples.remote.RemotePages");

        generate();

        assertThat(readProjectFile("manifests/targets/roles.yaml"))
                .contains("name: web-pages-target-cluster\n", "name: web-pages-target\n", "[deployments]");
        assertThat(readProjectFile("manifests/operator.yaml")).doesNotContain("deployments");
        assertThat(readProjectFile("manifests/kustomization.yaml")).doesNotContain("targets");
        assertThat(readProjectFile("chart/values.yaml")).contains("\ntargets: {}\n");
    }

    @Test
    void mergesExtraValuesAndTheirSchema() throws IOException {
        writeProjectFile("additions/values.extra.yaml", "theme: dark\n");
        assertThatThrownBy(this::generate).hasMessageContaining("values.extra.schema.json");
        writeProjectFile("additions/values.extra.schema.json", "{\"theme\": {\"type\": \"string\"}}");

        generate();

        assertThat(listFiles("chart")).noneMatch(file -> file.startsWith("values.extra"));
        assertThat(readProjectFile("chart/values.yaml"))
                .contains("\nreplicas: 1\n")
                .endsWith("\ntheme: dark\n");
        assertThat(new ObjectMapper()
                        .readTree(readProjectFile("chart/values.schema.json"))
                        .get("properties")
                        .fieldNames())
                .toIterable()
                .contains("theme", "replicas");
    }

    @Test
    void usesHigherOfConfiguredAndRequiredKubeVersion() throws IOException {
        settings.put("kubeVersion", "1.23");
        generate();
        assertThat(readProjectFile("chart/Chart.yaml")).contains(">=1.25.0-0");

        settings.put("kubeVersion", "1.31");
        generate();
        assertThat(readProjectFile("chart/Chart.yaml")).contains(">=1.31.0-0");
    }

    @Test
    void reportsBreakingChangesUntilBaselineIsUpdated() throws IOException {
        settings.put("update", "true");
        assertThat(generate()).isEmpty();
        settings.remove("update");
        writeProjectFile("baseline/README.md", "The last release.");
        String file = "baseline/webpages.example.com-v1.yml";
        writeProjectFile(
                file,
                readProjectFile(file)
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
        writeProjectFile(
                "baseline/webpages.yml", readProjectFile(WEB_PAGES_CRD_FILE).replace("name: v1\n", "name: v1alpha1\n"));

        assertThat(generate()).anyMatch(change -> change.contains("v1 is new and already the storage version"));
    }

    @Test
    void probesFollowTheApplicationsManagementSettings() throws IOException {
        writeProjectFile("manifestValues", "probes: true");
        writeProjectFile("classes/application.yaml", """
                server.servlet.context-path: /shop
                management:
                  server: {port: "${PORT:9000}", basePath: /internal/}
                  endpoints.web: {base-path: /, path-mapping: {health: healthz}}
                ---
                spring.config.activate.on-profile: local
                management.server.port: 9999
                """);
        generate();
        assertThat(readProjectFile("manifests/operator.yaml"))
                .contains("containerPort: 9000", "/internal/healthz/readiness")
                .doesNotContain("/actuator");

        writeProjectFile("classes/application.properties", "server.port=9000");
        generate();
        assertThat(readProjectFile("manifests/operator.yaml")).contains("/shop/healthz/liveness");

        writeProjectFile("classes/application.properties", "management.server.base-path=${UNKNOWN}");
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

        assertThat(parseYaml(readProjectFile("definitions/queues.example.com-v1.yml"))
                        .findValuesAsText("description"))
                .contains(
                        "A queue of messages.",
                        "The length of the Queue, which is < 100.",
                        "The team.",
                        "Whether it is full.\n\nRead-only.")
                .doesNotContain("Overridden.");
    }

    @Test
    void rejectsBaselineFileThatIsNotACrd() throws IOException {
        writeProjectFile("baseline/values.yaml", "a: b");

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
    void reportsOperatorErrorsWithoutWritingCrds() throws IOException {
        copyClasses(Mistaken.class.getName());

        assertThatThrownBy(this::generate)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("Mistaken.html: no method named 'other' provides this parameter");
        assertThat(projectDirectory.resolve("definitions")).doesNotExist();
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
    void rejectsAdmissionChecksWithoutWebhookDependency() throws IOException {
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
    void generatesNoCrdsForThirdPartyKinds() throws IOException {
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
                          copies: &number {type: integer, default: 2, maximum: 9007199254740993}
                          spares: *number
            status: {storedVersions: [v1]}
            """;

    private void addSourceCrd(String text) throws IOException {
        writeProjectFile("api/all.yaml", "kind: Namespace\n---\n" + text);
        settings.put("crdSources", projectDirectory.resolve("api").toString());
    }

    @Test
    void copiesSourceCrdUnchangedToAllOutputs() throws IOException {
        addSourceCrd(SOURCE_CRD);

        generate();

        assertThat(warnings).isEmpty();
        for (String file : List.of(
                WEB_PAGES_CRD_FILE,
                "chart/files/crds/webpages.example.com.yaml",
                "manifests/crds.yaml",
                "bundle/manifests/webpages.example.com.customresourcedefinition.yaml")) {
            assertThat(parseYaml(readProjectFile(file)).get("spec"))
                    .as(file)
                    .isEqualTo(parseYaml(SOURCE_CRD).get("spec"));
            assertThat(readProjectFile(file)).doesNotContain("resourceVersion", "storedVersions");
        }
    }

    @Test
    void shipsAHandwrittenCrdAmongTheResourcesUntilItIsRemoved() throws IOException {
        String file = "resources/META-INF/fabric8/pages.yaml";
        writeProjectFile(file, SourceCrd.COPIED_FILE_HEADER + SOURCE_CRD);
        settings.put("sources", projectDirectory.resolve("resources").toString());

        generate();
        assertThat(parseYaml(readProjectFile("manifests/crds.yaml")).get("spec"))
                .isEqualTo(parseYaml(SOURCE_CRD).get("spec"));

        Files.delete(projectDirectory.resolve(file));
        generate();
        assertThat(readProjectFile(WEB_PAGES_CRD_FILE)).startsWith(SourceCrd.GENERATED_FILE_HEADER);
    }

    @Test
    void rejectsMissingAmbiguousOrMismatchedSourceCrds() throws IOException {
        settings.put("crdSources", projectDirectory.resolve("api").toString());
        assertThatThrownBy(this::generate).hasMessageEndingWith("api does not exist");

        addSourceCrd(SOURCE_CRD.replace("name: v1", "name: v2").replace("Namespaced", "Cluster"));
        assertThatThrownBy(this::generate)
                .hasMessageContaining("WebPage has the version v1, but its CRD in")
                .hasMessageContaining("WebPage has the scope Namespaced");

        writeProjectFile("api/old.yml", SOURCE_CRD);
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

    @Operator(
            name = "successors",
            formerFieldManagers = {"pagereconciler", "fabric8-kubernetes-client"})
    static class Successors {
        @Desired
        ConfigMap page(WebPage page) {
            return new ConfigMap();
        }
    }

    @Test
    void warnsAboutAFormerFieldManagerThatOtherProgramsShare() throws IOException {
        copyClasses(Successors.class.getName());

        generate();

        assertThat(warnings)
                .singleElement()
                .asString()
                .startsWith("Successors: the former field manager fabric8-kubernetes-client");
    }

    @Test
    void warnsWhenGeneratedClassesHaveNoSourceCrd() throws IOException {
        copyClasses(Cache.class.getName());

        generate();

        assertThat(warnings).singleElement().asString().startsWith("Cache appears to be generated from a CRD");
    }

    @Test
    void rendersManifestsWithTheProjectsTemplatesAndValues() throws IOException {
        writeProjectFile("additions/templates/extra.yaml", """
                kind: ConfigMap
                metadata: {name: {{ include "davit.name" . }}-extra}
                data:
                  {{- range $index, $name := .Values.watchNamespaces }}
                  {{ $name }}: {{ if eq $index 0 }}first{{ else if $name }}{{ upper $name | quote }}{{ end }}
                  {{- end }}
                """);
        writeProjectFile("manifestValues", "watchNamespaces: [red, blue]\nimage: {tag: stable}");

        generate();

        assertThat(parseYaml(readProjectFile("manifests/kustomization.yaml")).get("resources"))
                .map(JsonNode::asText)
                .containsExactly("crds.yaml", "namespace.yaml", "operator.yaml");
        assertThat(readProjectFile("manifests/operator.yaml"))
                .contains("namespace: web-pages-system", "namespace: blue", "web-pages:stable", "name: web-pages-extra")
                .contains("red: first\n  blue: BLUE\n")
                .doesNotContain("helm.sh", "kind: ClusterRoleBinding");
        assertThat(parseYaml(readProjectFile("manifests/namespace.yaml")).at("/metadata/annotations"))
                .isEqualTo(parseYaml("""
                        argocd.argoproj.io/sync-options: Prune=false,Delete=false
                        kustomize.toolkit.fluxcd.io/prune: disabled
                        """));

        settings.put("namespace", "shared");
        generate();
        assertThat(listFiles("manifests")).doesNotContain("namespace.yaml");
        assertThat(readProjectFile("manifests/operator.yaml")).contains("namespace: shared");
    }

    @Test
    void manifestRenderErrorOnlyWarnsUnlessConfigured() throws IOException {
        generate();
        writeProjectFile("additions/templates/extra.yaml", "{{ randAlpha 8 }}");

        generate();

        assertThat(warnings)
                .hasSize(2)
                .allMatch(text -> text.contains("templates/extra.yaml: the function randAlpha is not supported"));
        assertThat(listFiles("manifests")).isEmpty();
        writeProjectFile("manifestValues", "image: {tga: a}");
        assertThatThrownBy(this::generate)
                .hasMessage("cannot generate the plain manifests: the chart has no value image.tga");
    }

    @Test
    void doesNotOverwriteHandWrittenManifests() throws IOException {
        writeProjectFile("manifests/kustomization.yaml", "mine");

        assertThatThrownBy(this::generate).hasMessageContaining("contains files that Davit did not generate");
        assertThat(readProjectFile("manifests/kustomization.yaml")).isEqualTo("mine");
    }

    @Test
    void namespacedOperatorSupportsAllOlmInstallModes() throws IOException {
        writeProjectFile("bundleFiles/clusterserviceversion.yaml", "spec: {provider: {name: Acme}}");
        writeProjectFile(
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
        assertThat(readProjectFile("bundle/bundle.Dockerfile")).contains("channels.v1=\"fast\"");
        String text = readProjectFile("bundle/manifests/web-pages.clusterserviceversion.yaml");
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
    void olmBundleSkipsOnlyTheReleasesThatTheBaselineAllows() throws IOException {
        String bundle = "bundle/manifests/web-pages.clusterserviceversion.yaml";
        String skipRange = "/metadata/annotations/olm.skipRange";
        generate();
        assertThat(parseYaml(readProjectFile(bundle)).at(skipRange).asText()).isEqualTo("<1.2.0");

        writeProjectFile(
                "baseline/webpages.yml", readProjectFile(WEB_PAGES_CRD_FILE).replace("name: v1\n", "name: v1alpha1\n"));
        settings.put("update", "true");
        generate();
        assertThat(parseYaml(readProjectFile(bundle)).at(skipRange).isMissingNode())
                .isTrue();

        settings.put("version", "1.3");
        generate();
        assertThat(parseYaml(readProjectFile(bundle)).at(skipRange).asText()).isEqualTo(">=1.2.0 <1.3.0");
    }

    @Test
    void olmBundleHasAnExampleOfEachKind() throws IOException {
        copyClasses("io.davit.generator.samples.tenant.Tenants");
        writeProjectFile(
                "bundleFiles/examples/page.yaml",
                "{apiVersion: example.com/v1, kind: WebPage, metadata: {name: a, namespace: b}, spec: {html: Hi}}");

        generate();

        JsonNode version = parseYaml(readProjectFile("bundle/manifests/web-pages.clusterserviceversion.yaml"));
        assertThat(parseYaml(version.at("/metadata/annotations/alm-examples").asText()))
                .isEqualTo(parseYaml("""
                - {apiVersion: example.com/v1, kind: WebPage, metadata: {name: a}, spec: {html: Hi}}
                - {apiVersion: example.com/v1, kind: Tenant, metadata: {name: example}, spec: {}}
                """));
        assertThat(listFiles("bundle")).noneMatch(path -> path.startsWith("examples"));

        writeProjectFile("bundleFiles/examples/page.yaml", "{apiVersion: example.com/v2, kind: WebPage}");
        generate();

        assertThat(warnings).anyMatch(text -> text.contains("examples/page.yaml: no CRD of the bundle serves"));
    }

    @Test
    void clusterScopedKindLimitsOlmBundleToAllNamespaces() throws IOException {
        copyClasses("io.davit.generator.samples.tenant.Tenants");

        generate();

        JsonNode spec = parseYaml(readProjectFile("bundle/manifests/web-pages.clusterserviceversion.yaml"))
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
        Path root = projectDirectory.resolve(folder);
        try (Stream<Path> files = Files.walk(root)) {
            return files.filter(Files::isRegularFile)
                    .map(file -> root.relativize(file).toString())
                    .sorted()
                    .toList();
        }
    }

    private String readProjectFile(String file) throws IOException {
        return Files.readString(projectDirectory.resolve(file));
    }

    private void writeProjectFile(String file, String text) throws IOException {
        Files.createDirectories(projectDirectory.resolve(file).getParent());
        Files.writeString(projectDirectory.resolve(file), text);
    }
}
