package io.davit.storage.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.storage.postgresql.PrimaryElection.Candidate;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;

class PrimaryElectionTest {

    private static final Candidate FORMER = host("former", true, 1, 1);
    private static final Candidate PROMOTED = host("promoted", true, 2, 2);

    private final PrimaryElection election = new PrimaryElection();

    @Test
    void choosesTheLatestTimelineAndRemembersIt() throws SQLException {
        assertThat(election.choose(List.of(FORMER, PROMOTED))).isEqualTo(PROMOTED);

        assertThatThrownBy(() -> election.choose(List.of(FORMER))).hasMessageContaining("former primary");
    }

    @Test
    void aStandbyOnALaterTimelineExposesAFormerPrimary() {
        assertThatThrownBy(() -> election.choose(List.of(FORMER, host("standby", false, 3, 2))))
                .hasMessageContaining("former primary");
    }

    @Test
    void doesNotChooseBetweenPrimariesThatHideTheirTimelines() {
        assertThatThrownBy(() -> election.choose(List.of(host("a", true, 1, 0), host("b", true, 2, 0))))
                .hasMessageContaining("several hosts are primaries")
                .hasMessageNotContaining("secret");
    }

    @Test
    void acceptsTwoPoolersOfOneServer() throws SQLException {
        assertThat(election.choose(List.of(PROMOTED, host("pooler", true, 2, 2))))
                .isEqualTo(PROMOTED);
    }

    private static Candidate host(String name, boolean primary, long startedAt, long timeline) {
        return new Candidate(
                new JdbcUrl("jdbc:postgresql://" + name + "/shop?password=secret"),
                new ServerState(primary, startedAt, 7, timeline, timeline));
    }
}
