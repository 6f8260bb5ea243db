package io.davit.docs.projects;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** A page with commands for its readers. */
final class Guide {

    private static final Pattern COMMANDS = Pattern.compile("(?s)```sh\n(.*?)```");
    private static final Pattern JAVA = Pattern.compile("(?s)```java\n(.*?)```");

    private Guide() {}

    /** Its Java blocks, in order. */
    static List<String> code(Path page) throws IOException {
        return JAVA.matcher(Files.readString(page))
                .results()
                .map(block -> block.group(1))
                .toList();
    }

    /** The lines of its shell blocks, in order. */
    static List<String> commands(Path page) throws IOException {
        return COMMANDS.matcher(Files.readString(page))
                .results()
                .map((MatchResult block) -> block.group(1))
                .flatMap(String::lines)
                .toList();
    }
}
