package io.davit.kubelet.simulation.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.davit.kubelet.access.ExecStreams;
import io.davit.kubelet.access.ExecStreams.TerminalSize;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What people type in containers, and what they see then. */
class ShellTest {

    private final ContainerFileSystem fileSystem = new ContainerFileSystem(
            Disk.writable()
                    .addFile("/etc/hostname", 0644, Instant.EPOCH, () -> bytes("web\n"))
                    .addFile("/tmp/.keep", 0644, Instant.EPOCH, () -> bytes("")),
            Map.of(
                    "/config",
                    Disk.readOnly()
                            .addFile("/color", 0644, Instant.EPOCH, () -> bytes("blue\n"))
                            .addFile("/size", 0644, Instant.EPOCH, () -> bytes("7\n"))));
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final FakeEnvironment environment = new FakeEnvironment();

    /** Time passes only while somebody sleeps. */
    private static final class FakeEnvironment implements ShellEnvironment {

        private Instant now = Instant.parse("2026-01-31T10:00:00Z");

        @Override
        public Instant now() {
            return now;
        }

        @Override
        public void sleep(Duration time) {
            now = now.plus(time);
        }

        @Override
        public List<String> resolveHost(String name) {
            return name.equals("web") ? List.of("10.0.0.1") : List.of();
        }

        @Override
        public HttpResult httpGet(String server, int port, String path) throws IOException {
            if (server.equals("web")) {
                return new HttpResult(path.equals("/") ? 200 : 404, "hello\n");
            }
            throw new IOException("bad address '" + server + "'");
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private int execInShell(String stdin, boolean terminal, String... command)
            throws IOException, InterruptedException {
        ExecStreams streams = new ExecStreams(
                new ByteArrayInputStream(bytes(stdin)), out, err, terminal, () -> new TerminalSize(120, 40));
        return new Shell(Map.of("HOME", "/root", "NAME", "a b"), "/", fileSystem, environment, streams)
                .exec(List.of(command));
    }

    static Stream<Arguments> scripts() {
        return Stream.of(
                arguments("echo hello", "hello"),
                arguments("echo \"$NAME\" '$NAME' $NAME ${MISSING:-none}", "a b $NAME a b none"),
                arguments("cat /config/color && cat /config/none || echo no", "blue no"),
                arguments("cat /config/*", "blue 7"),
                arguments("ls /config", "color size"),
                arguments("cd /config; pwd; ls", "/config color size"),
                arguments("for i in 1 2; do echo n$i; done", "n1 n2"),
                arguments("i=0; while [ $i -lt 3 ]; do i=$((i+1)); done; echo $i", "3"),
                arguments("if test -f /config/color; then echo yes; else echo no; fi", "yes"),
                arguments("echo one > /tmp/x; echo two >> /tmp/x; cat /tmp/x; wc -l < /tmp/x", "one two 2"),
                arguments("echo x > /config/color || echo $?", "1"),
                arguments("echo $(hostname)-$(date +%F)", "web-2026-01-31"),
                arguments("printf 'a\\nb\\n' | grep b", "b"),
                arguments("wget -qO- http://web", "hello"),
                arguments("curl -s web/none", "hello"),
                arguments("sleep 90; date +%T", "10:01:30"),
                arguments("false; echo $?", "1"),
                arguments(
                        "cd /tmp; mkdir -p d/%1$s; echo long > d/%1$s/f; tar cf a.tar d; rm -r d; tar xf a.tar; cat d/%1$s/f"
                                .formatted("é".repeat(110)),
                        "long"),
                arguments("tar cf /tmp/a.tar -C /config color; cd /tmp; tar xf a.tar; cat color", "blue"));
    }

    @ParameterizedTest
    @MethodSource("scripts")
    void printsExpectedOutputForScript(String script, String expectedOutput) throws IOException, InterruptedException {
        execInShell("", false, "sh", "-c", script);

        assertThat(out.toString(StandardCharsets.UTF_8).strip().replace('\n', ' '))
                .as("%s", err)
                .isEqualTo(expectedOutput);
    }

    @Test
    void echoesInputAndPrintsPromptOnTty() throws IOException, InterruptedException {
        assertThat(execInShell("stty sizx\u007fe\rexit 4\r", true, "sh")).isEqualTo(4);

        assertThat(out).hasToString("/ # stty sizx\b \be\r\n40 120\r\n/ # exit 4\r\n");
    }

    @Test
    void reportsAMissingExecutableLikeTheRuntime() throws IOException, InterruptedException {
        assertThat(execInShell("", false, "nginx")).isEqualTo(127);
        assertThat(execInShell("", false, "/etc/hostname")).isEqualTo(126);
        assertThat(err.toString(StandardCharsets.UTF_8))
                .contains("exec: \"nginx\": executable file not found in $PATH", "permission denied");
    }

    @Test
    void propagatesTheExitCode() throws IOException, InterruptedException {
        assertThat(execInShell("", false, "sh", "-c", "echo x; exit 3; echo y")).isEqualTo(3);
        assertThat(execInShell("", false, "false")).isEqualTo(1);
        assertThat(execInShell("", false, "sh", "-c", "nginx")).isEqualTo(127);
        assertThat(err).hasToString("sh: nginx: not found\n");
    }
}
