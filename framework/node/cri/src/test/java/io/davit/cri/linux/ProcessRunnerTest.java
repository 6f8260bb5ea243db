package io.davit.cri.linux;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class ProcessRunnerTest {

    private static final String MORE_THAN_A_PIPE_HOLDS = "é".repeat(1 << 20);

    @Test
    void pipesInputAndOutputAtTheSameTime() {
        assertThat(ProcessRunner.runWithInput(MORE_THAN_A_PIPE_HOLDS, "cat")).isEqualTo(MORE_THAN_A_PIPE_HOLDS);
    }

    @Test
    void closesAnEmptyInput() {
        assertThat(ProcessRunner.run("cat")).isEmpty();
    }

    @Test
    void reportsTheErrorOfAProgramThatIgnoresItsInput() {
        assertThatThrownBy(() -> ProcessRunner.runWithInput(MORE_THAN_A_PIPE_HOLDS, "sh", "-c", "echo no >&2; exit 1"))
                .isInstanceOf(NodeException.class)
                .hasMessage("sh failed: no");
    }
}
