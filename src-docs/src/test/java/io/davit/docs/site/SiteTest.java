package io.davit.docs.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SiteTest {

    private static final Pattern ADDRESS =
            Pattern.compile("<(?:a|link|script)\\b[^>]*(?:href|src)=\"([^\"#]*)#?([^\"]*)\"");

    @TempDir
    static Path site;

    @BeforeAll
    static void build() throws IOException {
        Site.main("guide", site.toString());
    }

    @Test
    void everyLinkHasItsTarget() throws IOException {
        Map<String, String> files = new HashMap<>();
        try (Stream<Path> listed = Files.list(site)) {
            for (Path file : listed.toList()) {
                files.put(String.valueOf(file.getFileName()), Files.readString(file));
            }
        }
        List<String> broken = new ArrayList<>();
        files.forEach((name, html) -> ADDRESS.matcher(html)
                .results()
                .filter(link -> name.endsWith(".html") && !link.group(1).contains(":"))
                .filter(link -> !files.getOrDefault(link.group(1).isEmpty() ? name : link.group(1), "")
                        .contains(link.group(2).isEmpty() ? "\n" : "id=\"" + link.group(2) + "\""))
                .forEach(link -> broken.add(name + ": " + link.group())));

        assertThat(files).containsKeys("index.html", "all.html", "first-operator.html");
        assertThat(broken).isEmpty();
    }

    @Test
    void theOnePageVersionHasThePagesInReadingOrder() throws IOException {
        Stream<String> pages = Pattern.compile("<article id=\"(.+?)\">")
                .matcher(Files.readString(site.resolve("all.html")))
                .results()
                .map(article -> article.group(1));

        assertThat(pages).containsSubsequence("index", "run", "first-operator", "reference-metrics");
    }

    @Test
    void textStaysTextAndRepeatedHeadingsDiffer() {
        String html = new Page("a", "# One\n\n<script>x</script>\n\n# One").html("", link -> link);

        assertThat(html)
                .contains("&lt;script&gt;", "id=\"one\"", "id=\"one-1\"")
                .doesNotContain("<script>");
    }

    @Test
    @Tag("e2e")
    void searchesInABrowserWithoutAServer(@TempDir Path temp) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                "chromium",
                "--headless",
                "--disable-gpu",
                "--disable-quic",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--user-data-dir=" + temp.resolve("profile"),
                "--dump-dom"));
        if ("root".equals(System.getProperty("user.name"))) {
            command.add("--no-sandbox");
        }
        command.add(site.resolve("index.html").toUri() + "?q=Damaged+store");
        Path page = temp.resolve("page.html");
        Process browser = new ProcessBuilder(command)
                .redirectOutput(page.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            assertThat(browser.waitFor(2, TimeUnit.MINUTES)).isTrue();
        } finally {
            browser.destroyForcibly();
        }

        assertThat(page)
                .content()
                .contains("<ol><li><a href=\"troubleshooting.html#damaged-store\">", "<mark>damaged</mark>");
    }
}
