package io.davit.locations.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class ResticMessagesTest {

    private static final String SUMMARY = "{\"message_type\":\"summary\",\"total_bytes_processed\":7}";

    @Test
    void aFileThatVanishesIsAWarning() throws Exception {
        assertThat(result(true, error("open data/a: no such file or directory"), SUMMARY, "exit code 3"))
                .isEqualTo(new Restic.Result(7, List.of("files removed or renamed before they were read (1): ./a")));
    }

    @Test
    void metadataThatTheFileSystemRejectsIsAWarningAndLostContentIsAnError() throws Exception {
        assertThat(result(false, error("lchown /data/a: operation not permitted"), SUMMARY, "exit code 1")
                        .warnings())
                .containsExactly("files restored with another owner or group (1): ./a");
        assertThatThrownBy(() -> result(false, error("write /data/a: no space left on device"), SUMMARY, "exit code 1"))
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll("./a", "no space left");
    }

    @Test
    void anUnexplainedFailureIsNeverASuccess() {
        assertThatThrownBy(() -> result(true, SUMMARY, "exit code 3")).isInstanceOf(Restic.UnusableException.class);
        assertThatThrownBy(() -> result(true, "exit code 0")).isInstanceOf(Restic.UnusableException.class);
        assertThatThrownBy(() -> result(true, error("unknown"), SUMMARY, "exit code 3"))
                .hasMessageEndingWith("unknown");
        assertThatThrownBy(() -> result(true, "Killed", "exit code 137"))
                .hasMessageContaining("dataMover.resources.limits.memory");
    }

    @Test
    void aDisconnectedRestoreFallsBackToTar() {
        assertThatThrownBy(() -> result(
                        false,
                        error("StreamPack: Get \\\"https://operator/data\\\": i/o timeout"),
                        SUMMARY,
                        "exit code 1"))
                .isInstanceOf(Restic.UnusableException.class)
                .hasMessageEndingWith("i/o timeout");
    }

    private static String error(String message) {
        return "{\"message_type\":\"error\",\"error\":{\"message\":\"%s\"},\"item\":\"/data/a\"}".formatted(message);
    }

    private static Restic.Result result(boolean backup, String... lines) throws Exception {
        ResticMessages messages = new ResticMessages("/data", backup, _ -> {});
        List.of(lines).forEach(messages);
        return messages.result();
    }
}
