package io.davit.apiserver.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.apiserver.security.StaticToken;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TokenFileTest {

    @TempDir
    Path tempDir;

    @Test
    void readsUsersWithAndWithoutGroups() throws IOException {
        List<StaticToken> tokens = read("""
                admin-token,admin,uid-1,"system:masters"
                alice-token,alice,uid-2,"dev,ops"

                bob-token,bob,uid-3
                """);

        assertThat(tokens).extracting(StaticToken::token).containsExactly("admin-token", "alice-token", "bob-token");
        assertThat(tokens).extracting(token -> token.caller().name()).containsExactly("admin", "alice", "bob");
        assertThat(tokens).extracting(token -> token.caller().uid()).containsExactly("uid-1", "uid-2", "uid-3");
        assertThat(tokens)
                .extracting(token -> token.caller().groups())
                .containsExactly(List.of("system:masters"), List.of("dev", "ops"), List.of());
    }

    @Test
    void quotedFieldsMayContainCommasAndQuotes() throws IOException {
        assertThat(read("\"a,\"\"b\",user,uid,group\n"))
                .singleElement()
                .extracting(StaticToken::token)
                .isEqualTo("a,\"b");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "secret,user | must have at least 3 columns (token, user name, user uid), found 2",
                ",user,uid | has an empty token",
                "Our secrets,, | has an empty user name",
                "Token,User name,UID,Groups | is a header row: remove it",
                "\"secret,user,uid | has a double quote that is not closed",
                "\"secret\"x,user,uid | has text after a closing double quote",
                "sec\"ret,user,uid | has a double quote inside a column"
            })
    void reportsInvalidLineWithoutRevealingToken(String line, String problem) {
        assertThatThrownBy(() -> read("good,user,uid\n" + line + "\n"))
                .isInstanceOf(UnusableFileException.class)
                .hasMessageStartingWith("line 2 of the token file " + tempDir)
                .hasMessageContaining(problem)
                .hasMessageNotContaining("secret");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "UTF-16LE", "UTF-16BE"})
    void readsEditorAndSpreadsheetCsvVariants(String encoding) throws IOException {
        String mark = encoding.equals("UTF-16") ? "" : "\uFEFF";
        String text = mark + "first; ann ;1; \"devs, ops\"\r\n;;;\r\nsecond,Zoë,2\r\n";
        List<StaticToken> tokens =
                TokenFile.read(Files.write(tempDir.resolve("tokens.csv"), text.getBytes(Charset.forName(encoding))));

        assertThat(tokens).extracting(StaticToken::token).containsExactly("first", "second");
        assertThat(tokens).extracting(token -> token.caller().name()).containsExactly("ann", "Zoë");
        assertThat(tokens.getFirst().caller().groups()).containsExactly("devs", "ops");
    }

    @Test
    void supportsTabsAndASeparatorHeaderLine() throws IOException {
        assertThat(read("sep=\t\nfirst\tann\t1\t\"devs,ops\"\n\t\t\n"))
                .singleElement()
                .satisfies(token -> assertThat(token.caller().groups()).containsExactly("devs", "ops"));
    }

    @Test
    void reportsAnUnsupportedEncodingWithAHint() throws IOException {
        Path file = Files.write(tempDir.resolve("tokens.csv"), "t,Zoë,1\n".getBytes(StandardCharsets.ISO_8859_1));
        assertThatThrownBy(() -> TokenFile.read(file))
                .hasMessage("the token file " + file + " is not in UTF-8: save it again with this encoding");
    }

    @Test
    void rejectsDuplicateTokens() {
        assertThatThrownBy(() -> read("same,alice,1\nsame,bob,2\n"))
                .isInstanceOf(UnusableFileException.class)
                .hasMessageContaining("repeats the token of an earlier line");
    }

    @Test
    void reportsMissingFile() {
        assertThatThrownBy(() -> TokenFile.read(tempDir.resolve("none.csv")))
                .isInstanceOf(UnusableFileException.class)
                .hasMessage("the token file " + tempDir.resolve("none.csv") + " does not exist");
    }

    private List<StaticToken> read(String text) throws IOException {
        return TokenFile.read(Files.writeString(tempDir.resolve("tokens.csv"), text));
    }
}
