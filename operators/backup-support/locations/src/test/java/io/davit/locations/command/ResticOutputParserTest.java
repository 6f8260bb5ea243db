package io.davit.locations.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class ResticOutputParserTest {

    private static final String SUMMARY_LINE = "{\"message_type\":\"summary\",\"total_bytes_processed\":7}";

    @Test
    void warnsAboutFileDeletedDuringBackup() throws Exception {
        assertThat(parseOutput(true, errorLine("open data/a: no such file or directory"), SUMMARY_LINE, "exit code 3"))
                .isEqualTo(new Restic.Result(7, List.of("files removed or renamed before they were read (1): ./a")));
    }

    @Test
    void warnsOnMetadataErrorsAndFailsOnWriteErrors() throws Exception {
        assertThat(parseOutput(false, errorLine("lchown /data/a: operation not permitted"), SUMMARY_LINE, "exit code 1")
                        .warnings())
                .containsExactly("files restored with another owner or group (1): ./a");
        assertThatThrownBy(() -> parseOutput(
                        false, errorLine("write /data/a: no space left on device"), SUMMARY_LINE, "exit code 1"))
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll("./a", "no space left");
    }

    @Test
    void failsOnUnexplainedExitCodeOrMissingSummary() {
        assertThatThrownBy(() -> parseOutput(true, SUMMARY_LINE, "exit code 3"))
                .isInstanceOf(Restic.FallbackToTarException.class);
        assertThatThrownBy(() -> parseOutput(true, "exit code 0")).isInstanceOf(Restic.FallbackToTarException.class);
        assertThatThrownBy(() -> parseOutput(true, errorLine("unknown"), SUMMARY_LINE, "exit code 3"))
                .hasMessageEndingWith("unknown");
        assertThatThrownBy(() -> parseOutput(true, "Killed", "exit code 137"))
                .hasMessageContaining("dataMover.resources.limits.memory");
    }

    @Test
    void fallsBackToTarWhenRestoreLosesConnection() {
        assertThatThrownBy(() -> parseOutput(
                        false,
                        errorLine("StreamPack: Get \\\"https://operator/data\\\": i/o timeout"),
                        SUMMARY_LINE,
                        "exit code 1"))
                .isInstanceOf(Restic.FallbackToTarException.class)
                .hasMessageEndingWith("i/o timeout");
    }

    private static String errorLine(String message) {
        return "{\"message_type\":\"error\",\"error\":{\"message\":\"%s\"},\"item\":\"/data/a\"}".formatted(message);
    }

    private static Restic.Result parseOutput(boolean backup, String... lines) throws Exception {
        ResticOutputParser messages = new ResticOutputParser("/data", backup, _ -> {});
        List.of(lines).forEach(messages);
        return messages.result();
    }
}
