package io.davit.e2e;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The code blocks of a page of the guide. */
public record Guide(String page, String markdown) {

    private static final Pattern CODE_BLOCK_PATTERN =
            Pattern.compile("(?ms)(?:^<!-- ([^\n]*) -->\n\n)?^```(\\w*)\n(.*?)^```");

    /** A fenced code block, with the HTML comment before it, or an empty string. */
    public record CodeBlock(String comment, String language, String markdown) {}

    public static Guide readPage(String page) throws IOException {
        return new Guide(
                page, Files.readString(Checkout.ROOT.resolve("src-docs/guide").resolve(page)));
    }

    /** Its Java blocks, in order. */
    public List<String> javaBlocks() {
        return blocks("java").toList();
    }

    /** The lines of its shell blocks, in order. */
    public List<String> commands() {
        return blocks("sh").flatMap(String::lines).toList();
    }

    /** The first command that contains the text. */
    public String commandContaining(String substring) {
        return firstContaining(commands().stream(), substring);
    }

    /** The first YAML block that contains the text. */
    public String yamlContaining(String substring) {
        return firstContaining(blocks("yaml"), substring);
    }

    /** Returns the part of the page under a second-level heading. */
    public Guide section(String heading) {
        return new Guide(page, firstContaining(Stream.of(markdown.split("(?m)^(?=## )", -1)), "## " + heading + "\n"));
    }

    /** Returns the page from its top up to a heading of any level. */
    public Guide before(String heading) {
        int end = markdown.indexOf("# " + heading + "\n");
        if (end < 0) {
            throw new AssertionError(page + " has no heading: " + heading);
        }
        return new Guide(page, markdown.substring(0, end));
    }

    /** Returns all code blocks, in order. */
    public List<CodeBlock> blocks() {
        return CODE_BLOCK_PATTERN
                .matcher(markdown)
                .results()
                .map(block -> new CodeBlock(Objects.toString(block.group(1), ""), block.group(2), block.group(3)))
                .toList();
    }

    private String firstContaining(Stream<String> candidates, String substring) {
        return candidates
                .filter(each -> each.contains(substring))
                .findFirst()
                .orElseThrow(() -> new AssertionError(page + " has no example with: " + substring));
    }

    private Stream<String> blocks(String language) {
        return blocks().stream()
                .filter(block -> block.language().equals(language))
                .map(CodeBlock::markdown);
    }
}
