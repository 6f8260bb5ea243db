package io.davit.app.project;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.app.Davit;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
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
    void writesAProjectUnderItsOwnNames() throws IOException {
        Path shop = temp.resolve("shop-pages");

        assertThat(run(shop.toString(), "--group", "shop.acme.org")).isEqualTo(ExitCode.OK);

        assertThat(out.toString()).contains("cd " + shop, "./mvnw test", "./mvnw spring-boot:run");
        assertThat(shop.resolve("mvnw")).isExecutable();
        assertThat(shop.resolve(".mvn/find-jdk.sh")).exists();
        assertThat(shop.resolve(".gitignore")).content().contains("target/");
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
                        "micrometer-registry-prometheus",
                        "<java.version>25</java.version>")
                .doesNotContain("@");
        try (Stream<Path> files = Files.walk(shop)) {
            assertThat(files.filter(Files::isRegularFile))
                    .allSatisfy(file ->
                            assertThat(file).content().doesNotContain("example.com", "com.example", "web-pages"));
        }
    }

    @Test
    void leavesADirectoryWithFilesAlone() throws IOException {
        Files.createDirectory(temp.resolve(".git"));
        Files.writeString(temp.resolve("notes.txt"), "mine");

        assertThat(run(temp.toString(), "--package", "com.example.mine")).isEqualTo(ExitCode.SOFTWARE);

        assertThat(err.toString())
                .isEqualTo(
                        "davit new: " + temp + " is not empty (it has notes.txt): choose a new or empty directory\n");
        assertThat(temp.resolve("pom.xml")).doesNotExist();
    }

    @Test
    void aNewRepositoryOfGitIsEmptyEnough() throws IOException {
        Path project = Files.createDirectory(temp.resolve("pages"));
        Files.createDirectory(project.resolve(".git"));

        assertThat(run(project.toString())).isEqualTo(ExitCode.OK);
    }

    @Test
    void refusesNamesBeforeItWritesAnything() {
        Path project = temp.resolve("pages");

        assertThat(run(project.toString(), "--group", "nodots")).isEqualTo(ExitCode.USAGE);

        assertThat(err.toString())
                .startsWith("davit new: --group must be a lowercase domain")
                .hasLineCount(1);
        assertThat(project).doesNotExist();
    }

    @Test
    void tellsHowToInstallPackagesThatAreNotPublished() throws IOException {
        Path checkout = Files.createDirectories(temp.resolve("davit"));
        Path jar = checkout.resolve("operators/davit/target/davit/davit.jar");
        Files.createFile(checkout.resolve("mvnw"));

        assertThat(InstalledPackages.installation("1.0-SNAPSHOT", temp, jar))
                .contains("(cd " + checkout + " && ./mvnw -q -Dquick -DskipTests install)");
        assertThat(InstalledPackages.installation("1.0", temp, jar)).isEmpty();

        Files.createDirectories(temp.resolve("io/davit/davit-bom/1.0-SNAPSHOT"));
        assertThat(InstalledPackages.installation("1.0-SNAPSHOT", temp, jar)).isEmpty();
    }

    private int run(String... arguments) {
        CommandLine davit = Davit.commandLine();
        davit.setOut(new PrintWriter(out));
        davit.setErr(new PrintWriter(err));
        return davit.execute(
                Stream.concat(Stream.of("new"), Stream.of(arguments)).toArray(String[]::new));
    }
}
