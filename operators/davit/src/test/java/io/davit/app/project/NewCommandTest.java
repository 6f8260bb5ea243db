package io.davit.app.project;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import io.davit.app.Davit;
import io.davit.pki.Kubeconfig;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.ExitCode;

class NewCommandTest {

    @TempDir
    Path temp;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @Test
    void writesTheStandardWrappersOnWindows() throws IOException {
        try (FileSystem windows = Jimfs.newFileSystem(Configuration.windows())) {
            temp = windows.getPath("C:\\My Projects");

            assertThat(run("C:\\My Projects\\shop")).as(err::toString).isZero();
            assertThat(run("C:\\My Projects\\cart", "--gradle"))
                    .as(err::toString)
                    .isZero();

            assertThat(out.toString()).contains("cd \"C:\\My Projects\\shop\"", ".\\mvnw test", ".\\gradlew test");
            assertThat(temp.resolve("shop/mvnw"))
                    .content()
                    .startsWith("#!/bin/sh\n")
                    .doesNotContain("\r");
            assertThat(temp.resolve("shop/mvnw.cmd")).content().contains("Apache Maven Wrapper", "\r\n");
            assertThat(temp.resolve("shop/.mvn/wrapper/maven-wrapper.properties"))
                    .content()
                    .containsPattern("distributionUrl=https://[^/]+/maven2/org/.+/apache-maven-[0-9][^/]+-bin.zip");
            assertThat(temp.resolve("shop/.gitattributes")).content().contains("*.cmd text eol=crlf");
            assertThat(listFileNames(temp.resolve("cart")))
                    .contains(
                            "gradlew",
                            "gradlew.bat",
                            "gradle-wrapper.jar",
                            "gradle-wrapper.properties",
                            ".gitattributes");
            assertThat(Kubeconfig.export(temp.resolve("Jo's config")))
                    .isEqualTo("$env:KUBECONFIG='C:\\My Projects\\Jo''s config'");
        }
    }

    @Test
    void generatesAProjectWithTheGivenNames() throws IOException {
        Path shop = temp.resolve("shop-pages");

        assertThat(run(shop.toString(), "--group", "shop.acme.org")).isEqualTo(ExitCode.OK);

        assertThat(out.toString()).contains("cd " + shop, "./mvnw test", "./mvnw spring-boot:run");
        assertThat(shop.resolve("mvnw")).isExecutable();
        assertThat(shop.resolve(".mvn/find-jdk.sh")).exists();
        assertThat(shop.resolve(".gitignore")).content().contains("target/", "/.davit/*");
        assertThat(shop.resolve("src/main/java/org/acme/shop/shoppages/WebPage.java"))
                .content()
                .contains("package org.acme.shop.shoppages;", "@Group(\"shop.acme.org\")");
        assertThat(shop.resolve("src/test/resources/hello.yaml")).content().startsWith("apiVersion: shop.acme.org/v1");
        assertThat(shop.resolve("src/main/chart/files/rbac/aggregated.yaml"))
                .content()
                .contains("edit: [webpages.shop.acme.org]");
        assertThat(shop.resolve("pom.xml"))
                .content()
                .contains(
                        "<groupId>org.acme.shop</groupId>",
                        "<artifactId>shop-pages</artifactId>",
                        "davit-operator-spring-boot-starter",
                        "<java.version>25</java.version>")
                .doesNotContain("@");
        try (Stream<Path> files = Files.walk(shop)) {
            assertThat(files.filter(Files::isRegularFile))
                    .allSatisfy(file ->
                            assertThat(file).content().doesNotContain("example.com", "com.example", "web-pages"));
        }
    }

    @Test
    void rejectsANonEmptyDirectory() throws IOException {
        Files.createDirectory(temp.resolve(".git"));
        Files.writeString(temp.resolve("notes.txt"), "mine");

        assertThat(run(temp.toString(), "--package", "com.example.mine")).isEqualTo(ExitCode.SOFTWARE);

        assertThat(err.toString())
                .isEqualTo(
                        "davit new: " + temp + " is not empty (it has notes.txt): choose a new or empty directory\n");
        assertThat(temp.resolve("pom.xml")).doesNotExist();
    }

    @Test
    void acceptsAnEmptyGitRepository() throws IOException {
        Path project = Files.createDirectory(temp.resolve("pages"));
        Files.createDirectory(project.resolve(".git"));

        assertThat(run(project.toString())).isEqualTo(ExitCode.OK);
    }

    @Test
    void rejectsInvalidGroupWithoutWritingFiles() {
        Path project = temp.resolve("pages");

        assertThat(run(project.toString(), "--group", "nodots")).isEqualTo(ExitCode.USAGE);

        assertThat(err.toString())
                .startsWith("davit new: --group must be a lowercase domain")
                .hasLineCount(1);
        assertThat(project).doesNotExist();
    }

    @Test
    void writesAKotlinProjectForGradle() throws IOException {
        Path shop = temp.resolve("shop");

        assertThat(run(shop.toString(), "--gradle", "--kotlin")).isEqualTo(ExitCode.OK);

        assertThat(out.toString()).contains("./gradlew test");
        assertThat(listFileNames(shop))
                .contains("build.gradle.kts", "WebPages.kt", "WebPagesTest.kt", "hello.yaml")
                .noneMatch(name -> name.endsWith(".java") || name.matches("pom.xml|mvnw|MyKind.*"));
        assertThat(shop.resolve("build.gradle.kts"))
                .content()
                .contains("jackson-module-kotlin")
                .doesNotContain("@", "#", "java-generator");
        assertThat(shop.resolve("README.md")).content().doesNotContain("mvnw", "target/", "#if");
    }

    private static String crd(String kind, String scope, String size) {
        return """
                ---
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: %ss.big-shop.acme.org}
                spec:
                  group: big-shop.acme.org
                  scope: %s
                  names: {kind: %s}
                  versions:
                  - {name: v1beta1, served: true, storage: false}
                  - name: v1
                    served: true
                    storage: true
                    schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, required: [size], properties: {size: %s}}}}}
                """.formatted(kind.toLowerCase(Locale.ROOT), scope, kind, size);
    }

    @Test
    void writesAnOperatorForEachExistingCrd() throws IOException {
        Path file = Files.writeString(
                temp.resolve("api.yml"),
                crd("Cache", "Namespaced", "{type: integer, minimum: 3}")
                        + crd("Pool", "Cluster", "{type: string, pattern: '^[0-9]+$'}"));
        Path shop = temp.resolve("shop");

        assertThat(run(shop.toString(), "--crd", file.toString())).isEqualTo(ExitCode.OK);

        assertThat(shop.resolve("src/main/api/api.yaml")).hasSameBinaryContentAs(file);
        assertThat(listFileNames(shop))
                .contains("OperatorApplication.java", "PoolOperator.java")
                .noneMatch(name -> name.startsWith("WebPage"));
        assertThat(shop.resolve("pom.xml"))
                .content()
                .contains("java-generator-maven-plugin")
                .doesNotContain("kotlin", "#if", "#else", "#end");
        Path tests = shop.resolve("src/test/java/org/acme/bigshop/shop");
        assertThat(tests.resolve("CacheOperatorTest.java"))
                .content()
                .contains("import org.acme.big_shop.v1.Cache;", "createsTheSettings");
        assertThat(shop.resolve("src/test/resources/cache.yaml")).content().contains("size: 3");
        assertThat(tests.resolve("PoolOperatorTest.java")).content().contains("installsTheCrd");
        assertThat(shop.resolve("src/test/resources/pool.yaml")).content().startsWith("# To be corrected: spec.size");
    }

    @Test
    void rejectsInvalidCrdFileWithoutWritingFiles() throws IOException {
        Path shop = temp.resolve("shop");
        Path file = temp.resolve("api.yaml");

        assertThat(run(shop.toString(), "--crd", file.toString())).isEqualTo(ExitCode.SOFTWARE);
        Files.writeString(file, "apiVersion: v1\nkind: Namespace\nmetadata: {name: a}");
        assertThat(run(shop.toString(), "--crd", file.toString())).isEqualTo(ExitCode.SOFTWARE);
        Files.writeString(file, crd("Cache", "Cluster", "{}").replace("k8s.io/v1", "k8s.io/v1beta1"));
        assertThat(run(shop.toString(), "--crd", file.toString())).isEqualTo(ExitCode.SOFTWARE);

        assertThat(err.toString())
                .contains("is not a file", "has no CustomResourceDefinition", "convert the CRD")
                .hasLineCount(3);
        assertThat(shop).doesNotExist();
    }

    private static List<String> listFileNames(Path project) throws IOException {
        try (Stream<Path> files = Files.walk(project)) {
            return files.map(file -> String.valueOf(file.getFileName())).toList();
        }
    }

    private int run(String... arguments) {
        CommandLine davit = Davit.commandLine("new").registerConverter(Path.class, temp.getFileSystem()::getPath);
        davit.setOut(new PrintWriter(out));
        davit.setErr(new PrintWriter(err));
        return davit.execute(
                Stream.concat(Stream.of("new"), Stream.of(arguments)).toArray(String[]::new));
    }
}
