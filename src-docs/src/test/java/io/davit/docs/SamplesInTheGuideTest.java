package io.davit.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each Java block of the guide and the README is an excerpt of a file that the build compiles and tests. A line {@code // …} leaves out lines, and so
 * does {@code { … }} at the end of a block.
 */
class SamplesInTheGuideTest {

    private static final Path REPOSITORY_ROOT = Path.of("..");
    /** Its blocks are edits, which {@code ProjectsIT} makes in a new project before it runs the tests there. */
    private static final Path TUTORIAL_PAGE = Path.of("guide/first-test.md");

    private static final Pattern JAVA_BLOCK_PATTERN = Pattern.compile("(?s)```java\n(.*?)```");
    private static final Pattern OMISSION_MARKER_PATTERN = Pattern.compile("\n *// …\n");

    private static final List<List<String>> SOURCE_FILE_LINES = new ArrayList<>();

    @BeforeAll
    static void readSources() throws IOException {
        for (String directory : List.of("src-docs", "operators", "framework")) {
            try (Stream<Path> files = Files.walk(REPOSITORY_ROOT.resolve(directory))) {
                for (Path file : files.filter(SamplesInTheGuideTest::isSource).toList()) {
                    SOURCE_FILE_LINES.add(strippedLines(Files.readString(file)));
                }
            }
        }
    }

    private static boolean isSource(Path file) {
        return file.toString().endsWith(".java") && !file.toString().contains("/target/");
    }

    static List<Arguments> blocks() throws IOException {
        List<Arguments> blocks = new ArrayList<>();
        try (Stream<Path> guide = Files.list(Path.of("guide"))) {
            for (Path page : Stream.concat(Stream.of(REPOSITORY_ROOT.resolve("README.md")), guide.sorted())
                    .toList()) {
                if (page.toString().endsWith(".md") && !page.equals(TUTORIAL_PAGE)) {
                    JAVA_BLOCK_PATTERN
                            .matcher(Files.readString(page))
                            .results()
                            .forEach(block -> blocks.add(Arguments.of(page, block.group(1))));
                }
            }
        }
        return blocks;
    }

    @ParameterizedTest(name = "{0}, block {index}")
    @MethodSource("blocks")
    void javaBlocksAreExcerptsOfTestedCode(Path page, String block) {
        List<List<String>> parts = OMISSION_MARKER_PATTERN
                .splitAsStream(block.replaceFirst("\\{ … }\n$", "{"))
                .map(SamplesInTheGuideTest::strippedLines)
                .toList();

        assertThat(SOURCE_FILE_LINES.stream()
                        .anyMatch(source ->
                                parts.stream().allMatch(part -> Collections.indexOfSubList(source, part) >= 0)))
                .withFailMessage(
                        "No sample or test has this block of %s; add one in src-docs/samples:%n%s", page, block)
                .isTrue();
    }

    /** Without their indentation. */
    private static List<String> strippedLines(String text) {
        return text.strip().lines().map(String::strip).toList();
    }
}
