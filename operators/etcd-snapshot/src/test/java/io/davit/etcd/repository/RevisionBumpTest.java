package io.davit.etcd.repository;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RevisionBumpTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a first restore, 70, 70, 1000000000, 1000000070",
        "a first restore while changes are still recorded, 70, 4711, 1000000000, 1000000070",
        "a second restore to the first timeline, 2, 1000000053, 1000000000, 2000000002",
        "a second restore to the second timeline, 1000000010, 1000000053, 1000000000, 2000000010",
        "a third restore after one that was not recorded, 70, 1000000053, 2000000000, 3000000070",
        "the smallest bump, 2, 53, 1, 54"
    })
    void continuesAboveTheHighestRevision(String name, long restored, long highest, long bump, long continued) {
        assertThat(RevisionBump.continuedRevision(restored, highest, bump)).isEqualTo(continued);
    }

    @Test
    void keepsHalfOfAnyBumpAsAMargin() {
        Random random = new Random(1);
        for (int i = 0; i < 10_000; i++) {
            long restored = random.nextLong(1, 1L << 33);
            long highest = restored + random.nextLong(1L << random.nextInt(34));
            long bump = 1 + random.nextLong(1L << random.nextInt(34));

            assertThat(RevisionBump.continuedRevision(restored, highest, bump))
                    .as("%d, %d, %d", restored, highest, bump)
                    .isGreaterThan(highest + bump / 2);
        }
    }
}
