package io.davit.e2e.kubernetes;

import static io.davit.e2e.Terminal.quote;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.e2e.Checkout;
import io.davit.e2e.Guide;
import io.davit.e2e.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows "Release a new version" with an application that has Spring MVC, Security and JPA: from API version v1 to v2, with rollbacks. */
@Tag("e2e")
class OperatorReleasesIT {

    private static final Path PROJECTS_DIRECTORY = Path.of("src/test/projects").toAbsolutePath();

    private Node node;
    private Terminal terminal;
    private Guide guide;

    @BeforeEach
    void start(@TempDir Path cluster, @TempDir Path project) throws Exception {
        node = new Node(cluster);
        node.start(System.getProperty("kubernetes.newest"));
        guide = Guide.readPage("release-a-new-version.md");
        terminal = Checkout.newProjectTerminal(project);
        copyProject("existing-application");
        terminal.run(
                "rm -r src/test && mkdir src/main/image && echo -XX:TieredStopAtLevel=1 > src/main/image/jvm.options");
    }

    @AfterEach
    void stop() throws Exception {
        node.stop();
    }

    @Test
    void migratesCrdVersionWithUpgradesAndRollbacks() throws Exception {
        buildAndImportRelease(1);
        helmUpgrade();
        node.apply(
                "{apiVersion: example.com/v1, kind: Storefront, metadata: {name: eu, labels: {region: eu}}, spec: {title: Welcome}}");
        node.awaitCondition("storefront/eu", "Ready");
        String settings = node.get("configmap/eu").at("/metadata/uid").asString();

        addVersion();
        assertThat(buildAndImportRelease(2))
                .containsOnlyOnce("storefronts.example.com")
                .contains("make it the storage version in your next release");
        assertThat(runInProject("PATH=%s/bin:$PATH; %s || echo exit code $?"
                        .formatted(
                                quote(System.getProperty("java.home")), guide.commandContaining("operator.preview"))))
                .contains("create  Secret default/eu", "unknown settings: depends on productCount", "exit code 2");
        assertThat(node.run("kubectl get secret eu --ignore-not-found")).isEmpty();
        helmUpgrade();
        awaitField("v2", "heading");
        node.run(guide.commandContaining("helm rollback"));
        awaitField("v1", "title");
        helmUpgrade();

        changeStorageVersion();
        assertThat(buildAndImportRelease(3)).doesNotContain("storefronts.example.com");
        helmUpgrade();
        awaitStoredVersions("v2");
        node.run(guide.commandContaining("helm rollback"));
        awaitStoredVersions("v1");
        helmUpgrade();
        awaitStoredVersions("v2");

        removeVersion();
        assertThat(buildAndImportRelease(4)).doesNotContain("storefronts.example.com");
        helmUpgrade();
        awaitField("v2", "heading");
        node.run("kubectl patch storefront eu --type merge -p '{\"spec\": {\"heading\": \"Sale\"}}'");
        node.run("kubectl wait configmap/eu --for jsonpath='{.data.title}'=Sale --timeout 2m");
        node.run("kubectl wait storefront/eu --for jsonpath='{.status.observedGeneration}'=2 --timeout 2m");
        assertThat(node.get("configmap/eu").at("/metadata/uid").asString()).isEqualTo(settings);
    }

    /** Also adds a dependent that needs the default of a new field. */
    private void addVersion() throws Exception {
        copyProject("second-release");
        terminal.run(
                "sed -i 's|<dependencies>|&<dependency><groupId>io.davit</groupId><artifactId>davit-webhook</artifactId><version>${davit.version}</version></dependency>|' pom.xml");
        editSource(
                "Storefront",
                "String title",
                "String title, @io.fabric8.generator.annotation.Default(\"light\") String theme");
        editSource("Storefronts", "model.ConfigMapBuilder;", "model.*;");
        editSource("Storefronts", "@Desired", """
                @Desired Secret theme(Storefront storefront) {
                    return new SecretBuilder().addToStringData("file", storefront.getSpec().theme().concat(".css")).build();
                }
                @Desired""");
    }

    private void changeStorageVersion() throws IOException {
        editSource("Storefront", "\"v1\"", "value = \"v1\", storage = false, deprecated = true");
        editSource("StorefrontV2", ", storage = false", "");
        editSource("StorefrontVersions", "<Storefront, StorefrontV2>", "<StorefrontV2, Storefront>");
        editSource("StorefrontVersions", "V2 fromStored", "V2 toStored");
        editSource("StorefrontVersions", "Storefront toStored", "Storefront fromStored");
        editSource("Storefronts", "(Storefront ", "(StorefrontV2 ");
        editSource("Storefronts", "title()", "heading()");
        editSource("ProductController", "Storefront.", "StorefrontV2.");
    }

    private void removeVersion() throws IOException {
        Files.delete(sourceFile("Storefront"));
        Files.delete(sourceFile("StorefrontVersions"));
    }

    /** Builds and imports a release, and returns the build's output. */
    private String buildAndImportRelease(int release) throws Exception {
        terminal.run("rm -rf target && sed -i 's|^  <version>.*<|  <version>%d.0.0<|' pom.xml".formatted(release));
        String output = terminal.run(
                "MAVEN_OPTS=-XX:TieredStopAtLevel=1 %s -B -ntp package jib:buildTar -Ddavit.baseline.update -Djib.from.image=tar://%s"
                        .formatted(quote(Checkout.ROOT.resolve("mvnw")), Checkout.artifactPath("davit-base", "tar")));
        node.importArchive(quote(terminal.directory().resolve("target/jib-image.tar")));
        return output;
    }

    private void helmUpgrade() throws Exception {
        runInProject(guide.commandContaining("helm upgrade"));
    }

    private void awaitStoredVersions(String version) {
        Node.eventually(() -> assertThat(node.run(guide.commandContaining(".status.storedVersions")))
                .isEqualTo("[\"%s\"]", version));
    }

    private void awaitField(String version, String field) {
        Node.eventually(
                () -> assertThat(node.run("kubectl get --raw /apis/example.com/%s/storefronts".formatted(version)))
                        .contains("\"%s\":\"Welcome\"".formatted(field)));
    }

    private String runInProject(String command) throws Exception {
        return node.run("cd " + quote(terminal.directory()) + "\n" + command);
    }

    private void copyProject(String project) throws Exception {
        terminal.run("cp -r %s/. .".formatted(quote(PROJECTS_DIRECTORY.resolve(project))));
    }

    private void editSource(String type, String old, String replacement) throws IOException {
        String text = Files.readString(sourceFile(type));
        assertThat(text).contains(old);
        Files.writeString(sourceFile(type), text.replace(old, replacement));
    }

    private Path sourceFile(String type) {
        return terminal.directory().resolve("src/main/java/com/example/shop/" + type + ".java");
    }
}
