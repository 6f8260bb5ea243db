package io.davit.controllers.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TtlControllerTest {

    /** With many nodes, and then fewer. */
    @ParameterizedTest
    @CsvSource({
        "100, 0, 100, 0",
        "101, 15, 90, 15",
        "101, 15, 89, 0",
        "501, 30, 450, 30",
        "1001, 60, 899, 30",
        "2001, 300, 5, 0"
    })
    void scalesTtlWithClusterSize(int peakNodeCount, int seconds, int laterNodeCount, int laterSeconds) {
        int step = TtlController.nextBoundaryIndex(0, peakNodeCount);

        assertThat(TtlController.ttlSecondsAt(step)).isEqualTo(seconds);
        assertThat(TtlController.ttlSecondsAt(TtlController.nextBoundaryIndex(step, laterNodeCount)))
                .isEqualTo(laterSeconds);
    }
}
