package io.davit.storage.postgresql;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Chooses among several hosts. A former primary that has started again looks like any other, except for its timeline.
 *
 * <p>The JDBC driver would take the first host that accepts writes, which after a failover is the former primary as
 * soon as its machine has rebooted.
 */
final class PrimaryElection {

    record Candidate(JdbcUrl url, ServerState state) {}

    private final Map<Long, Long> latestTimelineBySystem = new ConcurrentHashMap<>();

    /** Returns the only primary on the latest timeline that any host has ever reported to this process. */
    Candidate choose(List<Candidate> hosts) throws SQLException {
        hosts.forEach(host ->
                latestTimelineBySystem.merge(host.state().system(), host.state().latestKnownTimeline(), Math::max));
        List<Candidate> primaries =
                hosts.stream().filter(host -> host.state().primary()).toList();
        if (primaries.isEmpty()) {
            throw refusal("none of the hosts that respond is a primary");
        }
        List<Candidate> current = primaries.stream().filter(this::isCurrent).toList();
        if (current.isEmpty()) {
            throw refusal(primaries.getFirst().url()
                    + " is a former primary, and the server that has replaced it is unavailable. To return to the"
                    + " former one and lose the later writes, restart the servers with only that host in the URL");
        }
        if (current.stream().map(Candidate::state).distinct().count() > 1) {
            throw refusal("several hosts are primaries: stop all but one of "
                    + current.stream().map(Candidate::url).toList());
        }
        return current.getFirst();
    }

    long latestTimeline(ServerState host) {
        return latestTimelineBySystem.getOrDefault(host.system(), 0L);
    }

    private boolean isCurrent(Candidate host) {
        return host.state().timeline() >= latestTimeline(host.state());
    }

    private static SQLException refusal(String reason) {
        return new SQLException(reason, FailureKind.CONNECTION_FAILURE);
    }
}
