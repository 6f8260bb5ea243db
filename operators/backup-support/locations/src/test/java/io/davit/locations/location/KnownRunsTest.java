package io.davit.locations.location;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.json.Json;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KnownRunsTest {

    /** The run starts at second 100, and completes at 110. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', nullValues = "-", textBlock = """
            its object exists                       | run | run   | 50  | ''       | false
            its object was deleted at once          | run | other | 50  | run@99   | false
            an earlier release has seen it          | run | other | 110 | ''       | false
            it was written during a rollback        | run | other | 110 | other@10 | false
            nothing is on record                    | run | other | -   | ''       | false
            it is older than the record             | run | other | -   | new@200  | false
            it had no object                        | ''  | other | 50  | other@10 | false
            a copy of an earlier release's disk     | run | other | 50  | ''       | true
            a copy that has since started a run     | run | other | 50  | new@200  | true
            a copy whose Backup was created again   | run | other | -   | other@10 | true
            """)
    void findsOnlyRunsThatTheClusterWouldKnow(
            String description,
            String uid,
            String object,
            @Nullable Long checkedUntil,
            String started,
            boolean foreign) {
        Run run = new Run(
                new RunId("shop/nightly", "monday"),
                Instant.ofEpochSecond(100),
                Instant.ofEpochSecond(110),
                0,
                0,
                0,
                Json.object(),
                Optional.empty());
        KnownRuns known = new KnownRuns(
                _ -> uid, Set.of(object), Optional.ofNullable(checkedUntil).map(Instant::ofEpochSecond));

        assertThat(known.wasStartedElsewhere(run, StartedRuns.parse(started)))
                .as(description)
                .isEqualTo(foreign);
    }

    @Test
    void forgetsTheOldestStarts() {
        StartedRuns started = StartedRuns.parse("");
        for (int i = 0; i < 250; i++) {
            started = StartedRuns.parse(started.with("%08d-uid".formatted(i), Instant.ofEpochSecond(i))
                    .format());
        }

        assertThat(started.contains("00000049-uid")).isFalse();
        assertThat(started.contains("00000050-uid")).isTrue();
        assertThat(started.completeAfter()).contains(Instant.ofEpochSecond(51));
    }
}
