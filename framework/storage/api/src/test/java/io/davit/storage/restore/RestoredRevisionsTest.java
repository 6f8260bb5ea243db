package io.davit.storage.restore;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestoredRevisionsTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a first restore, 70, 1, 1800000000, 1800000000000000",
        "a second later with no record of the first, 70, 1, 1800000001, 1800000001000000",
        "a second later with a record of the first, 1800000000000053, 1, 1800000001, 1800000001000000",
        "a clock that was never set, 1800000000000053, 1, 60, 1800001000000053",
        "a bump that the clock exceeds, 70, 2000000000, 1800000000, 1800000000000000",
        "a bump beyond the clock, 1800000000000053, 2000000000, 1800000001, 1800002000000053"
    })
    void continuesAboveEveryEarlierRevision(String name, long highest, long bump, long seconds, long continued) {
        assertThat(RestoredRevisions.continueAfter(highest, bump, Instant.ofEpochSecond(seconds)))
                .isEqualTo(continued);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a first restore, 70, 1800000000, 1800000000000000",
        "a minute after a recorded one, 1800000000000000, 1800000060, 1800001030000000",
        "the same a minute later, 1800000000000000, 1800000120, 1800001060000000",
        "an hour after a recorded one, 1800000000000000, 1800003600, 1800003600000000",
        "a clock that was never set, 1800000000000000, 60, 1800001000000000"
    })
    void etcdAlsoContinuesABillionHigher(String name, long highest, long seconds, long continued) {
        assertThat(RestoredRevisions.continueEtcdAfter(highest, 1, Instant.ofEpochSecond(seconds)))
                .isEqualTo(continued);
    }
}
