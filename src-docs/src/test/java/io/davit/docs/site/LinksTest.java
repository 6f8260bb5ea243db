package io.davit.docs.site;

import static io.davit.docs.site.MarkdownFiles.REPOSITORY_ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Links in every Markdown file of the checkout. External links are not requested. */
class LinksTest {

    private static final Path GUIDE_DIRECTORY = Path.of("guide");
    private static final Map<Path, MarkdownPage> PAGE_CACHE = new ConcurrentHashMap<>();

    @Test
    void linksResolveToFilesAndHeadings() throws IOException {
        List<Path> files = MarkdownFiles.findAll();

        assertThat(files)
                .contains(
                        REPOSITORY_ROOT.resolve("README.md"),
                        GUIDE_DIRECTORY.resolve("index.md").toAbsolutePath());
        assertThat(files.stream().flatMap(LinksTest::findBrokenLinks)).isEmpty();
    }

    @Test
    void everyAlertLinksToASectionOfTheGuide() throws IOException {
        List<String> lines = new ArrayList<>();
        try (Stream<Path> files = Files.walk(REPOSITORY_ROOT.resolve("charts"))) {
            for (Path file : files.filter(
                            each -> each.toString().matches(".*/files/(alerts/.*|monitoring/alerts)\\.yaml"))
                    .toList()) {
                lines.addAll(Files.readAllLines(file));
            }
        }
        String prefix = "runbook_url: ${guide}/";

        assertThat(lines.stream()
                        .map(String::strip)
                        .filter(line -> line.startsWith(prefix))
                        .map(line -> line.substring(prefix.length())))
                .isNotEmpty()
                .hasSameSizeAs(lines.stream()
                        .filter(line -> line.contains("- alert: "))
                        .toList())
                .allMatch(link -> link.contains("#") && isResolvable(GUIDE_DIRECTORY.resolve("index.md"), link));
    }

    @Test
    void detectsBrokenLinks(@TempDir Path temp) throws IOException {
        Path page = Files.writeString(temp.resolve("a.md"), """
                # The `a` page, again
                [good](#the-a-page-again) [good](a.md) [good](https://example.com) [file](b.md) [heading](a.md#b) [plain](http://example.com)
                """);

        assertThat(findBrokenLinks(page))
                .containsExactly(page + ": b.md", page + ": a.md#b", page + ": http://example.com");
    }

    @Test
    void theIndexListsEveryPage() throws IOException {
        try (Stream<Path> files = Files.list(GUIDE_DIRECTORY)) {
            assertThat(loadPage(GUIDE_DIRECTORY.resolve("index.md")).links())
                    .containsAll(files.map(file -> String.valueOf(file.getFileName()))
                            .filter(name -> name.endsWith(".md") && !name.equals("index.md"))
                            .toList());
        }
    }

    private static Stream<String> findBrokenLinks(Path file) {
        return loadPage(file).links().stream()
                .filter(link -> !isResolvable(file, link))
                .map(link -> file + ": " + link);
    }

    private static MarkdownPage loadPage(Path file) {
        return PAGE_CACHE.computeIfAbsent(file.normalize(), MarkdownPage::read);
    }

    private static boolean isResolvable(Path file, String link) {
        if (link.contains("://")) {
            String host = URI.create(link).getHost();
            return host != null && (link.startsWith("https://") || host.equals("localhost") || host.startsWith("127."));
        }
        String[] parts = link.split("#", 2);
        Path target = parts[0].isEmpty() ? file : file.resolveSibling(parts[0]);
        return Files.exists(target)
                && (parts.length == 1 || loadPage(target).anchors().contains(parts[1]));
    }
}
