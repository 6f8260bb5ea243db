package io.davit.operator.runtime.reconcile.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StuckMemberTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # members                 | desired revision | stuck member
        ready, ready              | v2               |
        ready, down               | v2               | a-1 REVERT
        down outdated, degraded   | v2               | a-1 REVERT
        ready, down outdated      | v2               |
        ready, missing            | v2               |
        ready, down removing      | v2               |
        ready, down unlisted      | v2               |
        ready, down               |                  |
        ready, down               | v1               | a-1 REPLACE
        ready, down irreplaceable | v1               |
        ready, down, down         | v1               |
        down                      | v1               |
        """)
    void blamesANewRevisionOrElseTheDataOfTheOnlyMemberThatIsNotReady(
            String members, @Nullable String revision, @Nullable String expected) {
        assertThat(find(members, TestMembers.GROUP, revision).map(stuck -> stuck.name() + " " + stuck.remedy()))
                .isEqualTo(Optional.ofNullable(expected));
    }

    @Test
    void groupThatWasNeverReadyHasNothingToRevertTo() {
        assertThat(find("other-group down", TestMembers.OTHER_GROUP, "v2")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # revision | faulty | from data | restarts | seconds | advice
        v2         | false  | false     | 5        | 599     |
        v2         | true   | false     | 0        | 0       | revert the edit or the release
        v2         | false  | false     | 0        | 600     | revert the edit or the release
        v1         | true   | true      | 5        | 599     |
        v1         | true   | true      | 0        | 600     | deletes its PVCs: annotate davit.io/replace=a-1
        v1         | true   | true      | 6        | 0       | deletes its PVCs: annotate davit.io/replace=a-1
        v1         | true   | false     | 6        | 600     |
        """)
    void advisesARevertAtTheFirstFaultButAReplacementNeverEarly(
            String revision, boolean faulty, boolean fromData, int restarts, int seconds, @Nullable String expected) {
        Optional<String> advice = find("ready, down", TestMembers.GROUP, revision)
                .orElseThrow()
                .advise(new StuckMember.Evidence(
                        faulty, fromData, restarts, Instant.EPOCH, Instant.ofEpochSecond(seconds)));

        assertThat(advice.isPresent()).isEqualTo(expected != null);
        assertThat(advice.orElse("")).contains(Objects.requireNonNullElse(expected, ""));
    }

    @ParameterizedTest
    @CsvSource({"'ready, down last', true", "'last, down', false"})
    void patienceCountsFromTheMembersOwnRestart(String members, boolean advised) {
        Instant now = TestMembers.DISRUPTED_AT.plusSeconds(600);
        StuckMember stuck = find(members, TestMembers.GROUP, "v2").orElseThrow();

        assertThat(stuck.advise(new StuckMember.Evidence(false, false, 0, now, now))
                        .isPresent())
                .isEqualTo(advised);
    }

    private static Optional<StuckMember> find(String description, String group, @Nullable String revision) {
        TestMembers members = TestMembers.of(description);
        return StuckMember.find(
                group,
                members.list(),
                members.roster(),
                Optional.ofNullable(revision),
                RequestCommands.startingWith("annotate"));
    }
}
