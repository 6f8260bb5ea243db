package io.davit.storage.postgresql;

import io.davit.storage.postgresql.PrimaryElection.Candidate;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** Opens connections to the current primary. The driver would take the first host of the URL that accepts writes. */
final class Primary {

    private static final Logger LOG = System.getLogger(Primary.class.getName());

    /** The warning about a commit that no standby has confirmed must reach the store. */
    private static final String ENABLE_WARNINGS =
            "SELECT set_config('client_min_messages', 'warning', false) WHERE current_setting('client_min_messages') = 'error'";

    private final ConnectionFactory connections;
    private final String schema;
    private final ReentrantLock electionLock = new ReentrantLock();
    private final PrimaryElection election = new PrimaryElection();

    /** Null if the URL has one host, or none is known to be the primary. */
    private volatile @Nullable Candidate elected;

    private volatile Duration timeout = Deadlines.DEFAULT_TIMEOUT;

    Primary(ConnectionFactory connections, String schema) {
        this.connections = connections;
        this.schema = schema;
    }

    JdbcUrl url() {
        return connections.url();
    }

    /** Returns the time that a statement may take: the driver's {@code socketTimeout}, if the user has set one. */
    Duration timeout() {
        return timeout;
    }

    @Nullable
    ServerState elected() {
        Candidate known = elected;
        return known == null ? null : known.state();
    }

    Connection connect() throws SQLException {
        JdbcUrl url = url();
        List<JdbcUrl> hosts = url.eachHost();
        if (hosts.size() == 1) {
            elected = null;
            return open(url, session -> true);
        }
        Candidate known = elected;
        if (known != null && hosts.contains(known.url())) {
            try {
                return openUnchanged(known);
            } catch (SQLException e) {
                return openUnchanged(elect(hosts, null));
            }
        }
        return openUnchanged(elect(hosts, null));
    }

    /** Asks the other hosts whether one was promoted while the elected one kept running. */
    void reelect() throws SQLException {
        Candidate known = elected;
        if (known != null) {
            elect(url().eachHost(), known);
        }
    }

    /** @param known a host that need not be asked again */
    private Candidate elect(List<JdbcUrl> hosts, @Nullable Candidate known) throws SQLException {
        Queue<Candidate> responses = new ConcurrentLinkedQueue<>();
        Queue<SQLException> failures = new ConcurrentLinkedQueue<>();
        try (ExecutorService probes = Executors.newVirtualThreadPerTaskExecutor()) {
            for (JdbcUrl host : hosts) {
                probes.execute(() -> {
                    try {
                        responses.add(known != null && known.url().equals(host) ? known : probe(host));
                    } catch (SQLException e) {
                        failures.add(e);
                    } catch (RuntimeException e) {
                        failures.add(new SQLException(e.getMessage(), "HY000", e));
                    }
                });
            }
        }
        try {
            return choose(responses, failures);
        } finally {
            responses.forEach(this::fenceIfFormer);
        }
    }

    private Candidate choose(Queue<Candidate> responses, Queue<SQLException> failures) throws SQLException {
        electionLock.lock();
        try {
            if (responses.isEmpty()) {
                throw failures.element();
            }
            Candidate chosen = election.choose(new ArrayList<>(responses));
            elected = chosen;
            return chosen;
        } catch (SQLException e) {
            elected = null;
            throw e;
        } finally {
            electionLock.unlock();
        }
    }

    private void fenceIfFormer(Candidate host) {
        ServerState state = host.state();
        long latest = election.latestTimeline(state);
        if (state.primary() && state.timeline() > 0 && state.latestKnownTimeline() < latest) {
            try (Connection connection = openUnchanged(host)) {
                Deadlines.call(new Session(connection, schema), timeout, session -> {
                    Fence.set(session, state.system(), latest);
                    return true;
                });
                LOG.log(Level.WARNING, "{0} is a former primary: rebuild it as a standby", host.url());
            } catch (SQLException e) { // the next election tries again
                LOG.log(Level.DEBUG, "cannot mark {0} as a former primary: {1}", host.url(), e.getMessage());
            }
        }
    }

    private Candidate probe(JdbcUrl host) throws SQLException {
        try (Connection connection = open(host, session -> true)) {
            return new Candidate(host, Deadlines.call(new Session(connection, schema), timeout, ServerState::read));
        }
    }

    private Connection openUnchanged(Candidate host) throws SQLException {
        return open(host.url(), session -> ServerState.read(session).equals(host.state()));
    }

    private Connection open(JdbcUrl host, Session.Call<Boolean> isExpected) throws SQLException {
        return Deadlines.connect(() -> {
            Connection connection = connections.connect(host);
            try {
                connection.setAutoCommit(true);
                adoptSocketTimeout(connection);
                Session session = new Session(connection, schema);
                session.execute(ENABLE_WARNINGS);
                if (!isExpected.run(session)) {
                    throw new SQLException(host + " has restarted or changed its role", FailureKind.CONNECTION_FAILURE);
                }
                return connection;
            } catch (SQLException | RuntimeException e) {
                connection.close();
                throw e;
            }
        });
    }

    /** The driver would close the connection without canceling its statement. */
    private void adoptSocketTimeout(Connection connection) throws SQLException {
        int millis = connection.getNetworkTimeout();
        timeout = millis > 0 ? Duration.ofMillis(millis) : Deadlines.DEFAULT_TIMEOUT;
        connection.setNetworkTimeout(Runnable::run, 0);
    }
}
