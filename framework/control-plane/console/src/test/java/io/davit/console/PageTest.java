package io.davit.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Rules for the files of the page, which no compiler checks. */
class PageTest {

    private static final Path RESOURCE_ROOT = Path.of("src/main/resources/io/davit/console");
    private static final Path PAGE_DIRECTORY = RESOURCE_ROOT.resolve("page");
    private static final Pattern IMPORT_PATTERN = Pattern.compile("(?:from |import\\()'([^']+)'");
    private static final Pattern MARKUP_SINK_PATTERN =
            Pattern.compile("(?i)innerHTML|outerHTML|insertAdjacentHTML|https?://");
    private static final Pattern HARDCODED_UI_STRING_PATTERN =
            Pattern.compile("(?<!=)>[A-Za-z]{2}[^<>$`]*</|(aria-label|title|placeholder)=\"[A-Za-z]");

    private final Assets assets = new Assets();

    @Test
    void assetsAreUnder500KilobytesCompressed() throws IOException {
        List<String> names = new ArrayList<>(firstPartyFiles());
        Files.readAllLines(RESOURCE_ROOT.resolve("libraries.lock")).stream()
                .filter(line -> !line.startsWith("#"))
                .forEach(line -> names.add("lib/" + line.split(" ")[0]));

        int bytes = names.stream()
                .mapToInt(name -> assets.find(name).orElseThrow().gzipped.length)
                .sum();

        System.out.println("The console's page: " + names.size() + " files, " + bytes + " bytes with gzip");
        assertThat(bytes).isLessThan(500_000);
    }

    @Test
    void everyImportIsServed() throws IOException {
        for (String name : listScripts()) {
            assertThat(IMPORT_PATTERN.matcher(readAsset(name)).results().map(match -> match.group(1)))
                    .as(name)
                    .allMatch(target -> assets.find(toUnixPath(
                                    Path.of(name).resolveSibling(target).normalize()))
                            .isPresent());
        }
    }

    @Test
    void scriptsHaveNoHtmlSinksOrExternalUrls() throws IOException {
        for (String name : listScripts()) {
            assertThat(readAsset(name)).as(name).doesNotContainPattern(MARKUP_SINK_PATTERN);
        }
    }

    @Test
    void scriptsHaveNoHardcodedUiStrings() throws IOException {
        for (String name : listScripts()) {
            assertThat(readAsset(name)).as(name).doesNotContainPattern(HARDCODED_UI_STRING_PATTERN);
        }
    }

    private static String readAsset(String name) throws IOException {
        return Files.readString(PAGE_DIRECTORY.resolve(name));
    }

    private static List<String> listScripts() throws IOException {
        return firstPartyFiles().stream().filter(name -> name.endsWith(".js")).toList();
    }

    private static List<String> firstPartyFiles() throws IOException {
        try (Stream<Path> files = Files.walk(PAGE_DIRECTORY)) {
            return files.filter(Files::isRegularFile)
                    .map(file -> toUnixPath(PAGE_DIRECTORY.relativize(file)))
                    .toList();
        }
    }

    private static String toUnixPath(Path path) {
        return path.toString().replace('\\', '/');
    }
}
