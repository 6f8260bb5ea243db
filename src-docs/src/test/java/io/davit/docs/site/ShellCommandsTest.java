package io.davit.docs.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.commonmark.node.Code;
import org.commonmark.node.FencedCodeBlock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands that readers paste from the Markdown files. */
class ShellCommandsTest {

    private static final Pattern HERE_DOCUMENT = Pattern.compile("(?ms)(<<'?(\\w+)[^\\n]*)\\n.*?^\\2$");
    private static final Pattern TEMPLATE_DIRECTIVE = Pattern.compile("(?m)^#(if .*|else|end)$");
    private static final Pattern QUOTED_STRING = Pattern.compile("'[^']*'|\"[^\"]*\"");

    /** An interactive zsh passes a comment as arguments, and rejects a pattern that matches no file. */
    private static final Pattern COMMENT_OR_PATTERN = Pattern.compile("(^|\\s)#|\\[\\S|\\w\\?|=\\S*\\*");

    private record Command(Path file, String text) {}

    @Test
    void shellBlocksCanBePastedIntoZsh() throws IOException {
        assertThat(MarkdownFiles.findAll().stream().flatMap(ShellCommandsTest::commandsInBlocks))
                .isNotEmpty()
                .filteredOn(command -> failsInZsh(command.text()))
                .as("commands with a comment or an unquoted pattern")
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"# a comment", "-o jsonpath={.items[0]}", "/readyz?verbose", "--controllers=*"})
    void detectsArgumentsThatZshNeedsQuoted(String argument) {
        assertThat(failsInZsh("command " + argument)).isTrue();
        assertThat(failsInZsh("command '" + argument + "'")).isFalse();
    }

    /** Otherwise, setting one value resets all others, such as the image and the watched namespaces. */
    @Test
    void helmUpgradesKeepTheValuesOfTheRelease() throws IOException {
        List<Command> upgrades = MarkdownFiles.findAll().stream()
                .flatMap(file -> Stream.concat(commandsInBlocks(file), commandsInProse(file)))
                .filter(command -> command.text().matches(".*\\bhelm .*\\bupgrade \\S+ \\S.*"))
                .toList();

        assertThat(upgrades)
                .isNotEmpty()
                .allMatch(command -> command.text().matches(".* --(reset-then-)?reuse-values( .*)?"));
    }

    private static boolean failsInZsh(String command) {
        return COMMENT_OR_PATTERN
                .matcher(QUOTED_STRING.matcher(command).replaceAll("''"))
                .find();
    }

    private static Stream<Command> commandsInBlocks(Path file) {
        return MarkdownPage.nodes(file, FencedCodeBlock.class)
                .filter(block -> block.getInfo().matches("sh|bash|shell"))
                .map(block -> HERE_DOCUMENT.matcher(block.getLiteral()).replaceAll("$1"))
                .map(script -> TEMPLATE_DIRECTIVE.matcher(script).replaceAll(""))
                .flatMap(script -> script.replace("\\\n", "").lines())
                .map(line -> new Command(file, line));
    }

    private static Stream<Command> commandsInProse(Path file) {
        return MarkdownPage.nodes(file, Code.class).map(code -> new Command(file, code.getLiteral()));
    }
}
