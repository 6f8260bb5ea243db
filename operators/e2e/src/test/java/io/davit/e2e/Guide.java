package io.davit.e2e;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The code blocks of a page of the guide. */
public record Guide(String page, String text) {

    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^```(\\w*)\n(.*?)^```");

    /** A fenced code block. */
    public record Block(String language, String text) {}

    public static Guide page(String page) throws IOException {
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
    public String commandContaining(String part) {
        return firstContaining(commands().stream(), part);
    }

    /** The first YAML block that contains the text. */
    public String yamlContaining(String part) {
        return firstContaining(blocks("yaml"), part);
    }

    /** Returns the part of the page under a second-level heading. */
    public Guide section(String heading) {
        return new Guide(page, firstContaining(Stream.of(text.split("(?m)^(?=## )", -1)), "## " + heading + "\n"));
    }

    /** Returns all code blocks, in order. */
    public List<Block> blocks() {
        return CODE_BLOCK
                .matcher(text)
                .results()
                .map(block -> new Block(block.group(1), block.group(2)))
                .toList();
    }

    private String firstContaining(Stream<String> candidates, String part) {
        return candidates
                .filter(each -> each.contains(part))
                .findFirst()
                .orElseThrow(() -> new AssertionError(page + " has no example with: " + part));
    }

    private Stream<String> blocks(String language) {
        return blocks().stream()
                .filter(block -> block.language().equals(language))
                .map(Block::text);
    }
}
