package io.davit.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.app.up.UpCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class DavitTest {

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir
    Path tempDir;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--help",
                "up --help",
                "history --help",
                "snapshot --help",
                "snapshot save --help",
                "explain connection --help",
                "kubeconfig --help",
                "certs --help",
                "certs renew --help",
                "test --help",
                "bench --help"
            })
    void everyCommandHasHelp(String line) {
        assertThat(run(line.split(" "))).isZero();
        assertThat(out.toString()).startsWith("Usage: davit");
        assertThat(err.toString()).isEmpty();
    }

    @Test
    void helpListsSubcommands() {
        run("--help");

        assertThat(out.toString()).contains("  up ", "  history ", "  snapshot ", "  test ", "  bench ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--bogus",
                "sail",
                "up --bogus",
                "up here",
                "up --port",
                "up --port many",
                "up --port 70000",
                "up --nodes -1",
                "up --nodes many",
                "up --data",
                "up --keep-history soon",
                "up --keep-history 0m",
                "up --keep-history 1ms",
                "up --event-ttl soon",
                "up --event-ttl -1h",
                "history",
                "history deployment",
                "history a b c",
                "history a b --at x",
                "history a b --at -1",
                "history a b --limit -1",
                "history a b -o xml",
                "explain",
                "explain connection web",
                "explain connection web db:5432 --rules ufw",
                "snapshot",
                "snapshot save",
                "snapshot restore",
                "up --anonymous-auth perhaps",
                "kubeconfig",
                "kubeconfig --user",
                "kubeconfig --user kubernetes-admin",
                "kubeconfig --user jane --server davit",
                "certs",
                "certs renew ship",
                "test --bogus",
                "bench --bogus",
                "bench --peer https://127.0.0.1:1",
                "bench --objects 5"
            })
    void usageErrorPrintsOneLineAndExitsWith2(String line) {
        assertThat(run(line.split(" "))).isEqualTo(2);
        assertThat(out.toString()).isEmpty();
        assertThat(err.toString().lines())
                .singleElement()
                .asString()
                .startsWith("davit")
                .contains("--help");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            histroy           | davit: unknown command "histroy"; did you mean history? (try davit --help)
            sail              | davit: unknown command "sail" (try davit --help)
            snapshot sav      | davit snapshot: unknown command "sav"; did you mean save? (try davit snapshot --help)
            help snapshot sav | davit snapshot: unknown command "sav"; did you mean save? (try davit snapshot --help)
            up --prot=1       | davit up: Unknown option: '--prot=1'; did you mean --port? (try davit up --help)
            """)
    void suggestsACorrectionForATypo(String line, String error) {
        assertThat(run(line.split(" "))).isEqualTo(2);
        assertThat(err.toString().strip()).isEqualTo(error);
    }

    @Test
    void upHelpFitsIn24Lines() {
        run("up", "--help");

        assertThat(out.toString().lines()).hasSizeLessThanOrEqualTo(24);
        assertThat(out.toString()).contains("--port", "--nodes", "davit help up");
    }

    @Test
    void helpCommandListsAllOptionsInGroups() {
        assertThat(run("help", "up")).isZero();

        assertThat(out.toString()).containsSubsequence("--port", "Authentication:", "--oidc-client-id", "Admission:");
        assertThat(new CommandLine(UpCommand.class).getCommandSpec().options())
                .filteredOn(option -> !option.hidden())
                .allSatisfy(option -> assertThat(out.toString()).contains(option.longestName()));
    }

    @Test
    void printsTheVersion() {
        assertThat(run("version")).isZero();
        assertThat(out.toString()).startsWith("davit ");
    }

    @Test
    void bashCompletesSubcommands() throws IOException {
        assertThat(run("completion", "bash")).isZero();
        Path script = Files.writeString(tempDir.resolve("completion"), out.toString());

        Process bash = new ProcessBuilder("bash", "-c", """
                        source "$0"
                        COMP_WORDS=(davit snapshot re) COMP_CWORD=2 COMP_LINE='davit snapshot re'
                        _complete_davit
                        echo "${COMPREPLY[@]}"
                        """, script.toString()).start();

        assertThat(bash.inputReader(StandardCharsets.UTF_8).lines()).containsExactly("restore");
    }

    @Test
    void missingCommandPrintsOneLineAndExitsWith2() {
        assertThat(run()).isEqualTo(2);
        assertThat(err.toString().lines()).hasSize(1);
    }

    @Test
    void failurePrintsOneLineAndExitsWith1() {
        assertThat(run(
                        "up",
                        "--in-memory",
                        "--token-auth-file",
                        tempDir.resolve("none").toString()))
                .isEqualTo(1);
        assertThat(err.toString().lines())
                .singleElement()
                .isEqualTo("davit up: the token file " + tempDir.resolve("none") + " does not exist");
    }

    @Test
    void validatesNodesFileBeforeStartup() throws IOException {
        Path file =
                Files.writeString(tempDir.resolve("nodes.yaml"), "{apiVersion: v1, kind: Node, metadata: {name: A}}");
        assertThat(run("up", "--in-memory", "--nodes", file.toString())).isEqualTo(1);
        assertThat(err.toString().lines())
                .singleElement()
                .asString()
                .startsWith(
                        "davit up: --nodes " + file + ": metadata.name: Invalid value: \"A\": a lowercase RFC 1123");
    }

    @Test
    void rejectsUnknownAdmissionPluginAndListsValidNames() {
        String kubeconfig = tempDir.resolve("kubeconfig").toString();
        assertThat(run(
                        "up",
                        "--in-memory",
                        "--port",
                        "0",
                        "--kubeconfig",
                        kubeconfig,
                        "--disable-admission-plugins",
                        "ServiceAccount, Priorities"))
                .isEqualTo(1);
        assertThat(err.toString())
                .contains(
                        "there is no admission plugin \"Priorities\"; the known plugins are NamespaceLifecycle, LimitRanger")
                .doesNotContain("EscalationPrevention");
    }

    @Test
    void historyRequiresAKubeconfig() {
        Path none = tempDir.resolve("none");
        assertThat(run("history", "cm", "m", "--kubeconfig", none.toString())).isEqualTo(1);
        assertThat(err.toString().lines())
                .singleElement()
                .isEqualTo("davit history: the kubeconfig " + none
                        + " does not exist: create one with ./davit up, or specify one with --kubeconfig");
    }

    private int run(String... arguments) {
        CommandLine davit = Davit.commandLine(arguments);
        davit.setOut(new PrintWriter(out));
        davit.setErr(new PrintWriter(err));
        return davit.execute(arguments);
    }
}
