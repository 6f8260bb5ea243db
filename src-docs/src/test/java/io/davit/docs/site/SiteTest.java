package io.davit.docs.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("e2e")
class SiteTest {

    private static final String SOURCE_URL = "https://git.example.com/davit/blob/main";

    @TempDir
    static Path siteDirectory;

    @TempDir
    static Path tempDirectory;

    @BeforeAll
    static void buildSite() throws Exception {
        runCommand(List.of("env", "SOURCE_URL=" + SOURCE_URL, "site/build", siteDirectory.toString()));
    }

    @Test
    void navigationHasEveryPage() throws IOException {
        try (Stream<Path> pages = Files.list(Path.of("guide"))) {
            assertThat(readPage("console"))
                    .contains(pages.map(file -> String.valueOf(file.getFileName()))
                            .map(name -> name.replace(".md", ".html\" class=\"md-nav__link"))
                            .toList());
        }
    }

    @Test
    void highlightsCode() throws IOException {
        assertThat(readPage("first-operator")).contains("<span class=\"nd\">@Operator</span>");
    }

    @Test
    void rendersListsAndTablesLikeGitHub() throws IOException {
        assertThat(readPage("reference-commands")).contains("NUMBER|FILE");
        assertThat(readPage("etcd-snapshots")).containsPattern("<li>\\s*<p>Start etcd");
        assertThat(readPage("runbook-upgrade")).containsPattern("</pre></div>\\s*</li>");
    }

    @Test
    void linksToDecisionRecordsAndSourceFiles() throws IOException {
        assertThat(readPage("existing-application"))
                .contains("decisions/080-spring-boot-4-only.html", SOURCE_URL + "/operators/e2e/");
    }

    @Test
    void rendersDiagramsWithoutAServerOrANetwork() throws Exception {
        List<String> command = new ArrayList<>(List.of(
                "chromium",
                "--headless",
                "--disable-gpu",
                "--disable-quic",
                "--no-first-run",
                "--no-proxy-server",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--host-resolver-rules=MAP * ~NOTFOUND",
                "--virtual-time-budget=10000",
                "--user-data-dir=" + tempDirectory.resolve("profile"),
                "--dump-dom"));
        if ("root".equals(System.getProperty("user.name"))) {
            command.add("--no-sandbox");
        }
        command.add(siteDirectory.resolve("operator-sdk.html").toUri().toString());

        assertThat(runCommand(command))
                .contains("<div class=\"mermaid\">")
                .doesNotContain("flowchart LR")
                .doesNotContainPattern("<(script|link)[^>]*\"https?://");
    }

    private static String readPage(String name) throws IOException {
        return Files.readString(siteDirectory.resolve(name + ".html"));
    }

    private static String runCommand(List<String> command) throws Exception {
        Path log = tempDirectory.resolve("output");
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertThat(process.waitFor(10, TimeUnit.MINUTES)).isTrue();
            String output = Files.readString(log);
            assertThat(process.exitValue()).as("%s", output).isZero();
            return output;
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }
}
