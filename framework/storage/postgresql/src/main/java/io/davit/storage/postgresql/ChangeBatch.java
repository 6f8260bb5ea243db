package io.davit.storage.postgresql;

import io.davit.storage.Change;
import io.davit.storage.Entry;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The next rows after a revision. It has a limited size, so it may end before the head. */
record ChangeBatch(Head head, List<Row> rows) {

    private static final String QUERY = """
            SELECT c.*, h.* FROM %s
            LEFT JOIN "davit".store_changes(?) c ON true ORDER BY c.revision""".formatted(Head.TABLE);

    /** @param change null if the row starts a new range of revisions */
    record Row(Position position, @Nullable Change change) {}

    static ChangeBatch read(Session session, Position known, long after) throws SQLException {
        return session.queryOne(QUERY, result -> of(result, known), known.and(after));
    }

    /** Returns 0 if there are no rows. */
    long lastRevision() {
        return rows.isEmpty() ? 0 : rows.getLast().position().revision();
    }

    Stream<Change> changes() {
        return rows.stream().flatMap(row -> Stream.ofNullable(row.change()));
    }

    /** Without changes, the result has one row with only the head. */
    private static ChangeBatch of(ResultSet result, Position known) throws SQLException {
        Head head = Head.of(result);
        List<Row> rows = new ArrayList<>();
        for (boolean more = result.getLong("revision") > 0; more; more = result.next()) {
            rows.add(new Row(
                    new Position(result.getLong("revision"), result.getLong("written_at"), known.serverStartedAt()),
                    result.getBytes("key") == null ? null : changeOf(result)));
        }
        return new ChangeBatch(head, rows);
    }

    private static Change changeOf(ResultSet row) throws SQLException {
        String key = VersionReader.keyOf(row);
        byte[] replaced = row.getBytes("previous_value");
        return new Change(
                key,
                row.getLong("revision"),
                VersionReader.entryOrNull(row),
                replaced == null
                        ? null
                        : new Entry(key, replaced, row.getLong("previous_created"), row.getLong("previous")));
    }
}
