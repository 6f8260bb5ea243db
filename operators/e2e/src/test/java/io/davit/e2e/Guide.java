package io.davit.e2e;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The code blocks of a page of the guide. */
public record Guide(String page, String text) {

    private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w*)\n(.*?)^```");

    public static Guide page(String page) throws IOException {
        return new Guide(
                page, Files.readString(Checkout.ROOT.resolve("src-docs/guide").resolve(page)));
    }

    /** Its Java blocks, in order. */
    public List<String> code() {
        return blocks("java").toList();
    }

    /** The lines of its shell blocks, in order. */
    public List<String> commands() {
        return blocks("sh").flatMap(String::lines).toList();
    }

    /** The first command that contains the text. */
    public String command(String part) {
        return first(commands().stream(), part);
    }

    /** The first YAML block that contains the text. */
    public String yaml(String part) {
        return first(blocks("yaml"), part);
    }

    private String first(Stream<String> candidates, String part) {
        return candidates
                .filter(each -> each.contains(part))
                .findFirst()
                .orElseThrow(() -> new AssertionError(page + " has no example with: " + part));
    }

    private Stream<String> blocks(String language) {
        return BLOCK.matcher(text)
                .results()
                .filter(block -> block.group(1).equals(language))
                .map(block -> block.group(2));
    }
}
