package io.davit.locations.command;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TarMessageClassifierTest {

    private static TarMessageClassifier classify(boolean backup, String stderr) {
        TarMessageClassifier messages = new TarMessageClassifier(backup);
        stderr.lines().forEach(messages::isWarning);
        return messages;
    }

    @Test
    void reportsFilesThatDisappearOrChange() {
        TarMessageClassifier messages = classify(true, """
                tar: ./a: File removed before we read it
                tar: ./b: Cannot open: No such file or directory
                tar: can't open './c': No such file or directory
                tar: ./d: No such file or directory
                tar: ./log: File shrank by 7 bytes; padding with zeros
                tar: .: file changed as we read it
                tar: ./run.sock: socket ignored
                tar: ./lost+found: Cannot open: Permission denied
                tar: Exiting with failure status due to previous errors""");

        assertThat(messages.acceptsExitCode(2)).isTrue();
        assertThat(messages.acceptsExitCode(137)).isFalse();
        assertThat(messages.warnings())
                .containsExactly(
                        "files removed or renamed before they were read (4): ./a, ./b, ./c, …",
                        "files changed while they were read (2): ./log, .");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "tar: ./secret: Cannot open: Permission denied",
                "tar: ./x: file changed as we read it: Cannot open: Permission denied",
                "tar: ./disk: Read error at byte 0, while reading 512 bytes: Input/output error",
                "tar: .: Cannot stat: No such file or directory",
                "tar: Error is not recoverable: exiting now",
                "tar: short read"
            })
    void failsABackupOnAnyOtherMessage(String error) {
        assertThat(classify(true, error + "\ntar: ./a: File removed before we read it")
                        .acceptsExitCode(2))
                .isFalse();
    }

    @Test
    void failsOnAnExitCodeThatNoMessageExplains() {
        assertThat(classify(true, "").acceptsExitCode(1)).isFalse();
    }

    @Test
    void reportsMetadataThatCannotBeRestored() {
        String warnings = """
                tar: ./a: Cannot change ownership to uid 0, gid 0: Operation not permitted
                tar: setxattrat: Cannot set 'security.capability' extended attribute for file './ping': Operation not permitted
                tar: .: Cannot utime: Operation not permitted
                """;

        assertThat(classify(false, warnings).acceptsExitCode(2)).isTrue();
        assertThat(classify(false, warnings).warnings())
                .containsExactly(
                        "files restored with another owner or group (1): ./a",
                        "files restored without an extended attribute, ACL or capability (1): ./ping");
        assertThat(classify(false, warnings + "tar: ./b: Cannot write: No space left on device")
                        .acceptsExitCode(2))
                .isFalse();
        assertThat(classify(false, warnings + "tar: ./b: Cannot open: No such file or directory")
                        .acceptsExitCode(2))
                .isFalse();
    }
}
