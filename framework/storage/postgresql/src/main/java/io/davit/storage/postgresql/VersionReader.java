package io.davit.storage.postgresql;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.davit.storage.Change;
import io.davit.storage.CompactedException;
import io.davit.storage.Entry;
import io.davit.storage.Page;
import io.davit.storage.Scan;
import io.davit.storage.memory.CheckpointWriter;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reads entries and their history. */
record VersionReader(Database database, Confirmations confirmations, Supplier<Position> position) {

    static final long LATEST = Long.MAX_VALUE;

    /** With an equality, the planner might search the primary key backward instead. */
    private static final String GET = """
            SELECT * FROM %s LEFT JOIN (
              SELECT * FROM "davit".store_versions WHERE key BETWEEN ? AND ? AND revision <= ?
              ORDER BY key, revision DESC LIMIT 1) v ON true""".formatted(Head.TABLE);

    private interface SnapshotReader<T> {
        T read(Session session, Head head) throws SQLException;
    }

    private record Read<T>(Head head, long revision, T result) {

        T confirmedBy(Confirmations confirmations, Session session) throws SQLException {
            confirmations.await(session, head, revision);
            return result;
        }
    }

    Optional<Entry> get(String key, long revision) {
        byte[] bytes = key.getBytes(UTF_8);
        return database.call(session -> session.queryOne(
                        GET,
                        row -> {
                            Head head = Head.of(row);
                            if (revision != LATEST) {
                                head.requireReadable(revision);
                            }
                            return new Read<>(head, row.getLong("revision"), Optional.ofNullable(entryOrNull(row)));
                        },
                        position.get().and(bytes, bytes, revision))
                .confirmedBy(confirmations, session));
    }

    Page list(String prefix, @Nullable String after, int limit, long revision) {
        return readSnapshot(revision, (session, head) -> {
            if (revision != LATEST) {
                head.requireReadable(revision);
            }
            KeyRange range = KeyRange.of(prefix, after, Math.min(revision, head.latest()));
            List<Entry> entries = new ArrayList<>();
            KeyRange rest = limit == 0
                    ? range.read(session, Long.MAX_VALUE, Long.MAX_VALUE, entries::add)
                    : range.read(session, limit, Page.MAX_BYTES, entries::add);
            long remaining = rest == null ? 0 : rest.count(session);
            return new Page(entries, range.revision(), remaining > 0, remaining);
        });
    }

    <T> Scan<T> scan(String prefix, Function<Entry, T> mapper) {
        return readSnapshot(LATEST, (session, head) -> {
            List<T> items = new ArrayList<>();
            KeyRange.of(prefix, null, head.latest()).forEach(session, entry -> items.add(mapper.apply(entry)));
            return new Scan<>(items, head.latest());
        });
    }

    /** Delivers changes that were published before. */
    void replay(long after, long upTo, Consumer<Change> consumer) {
        for (long reached = after; reached < upTo; ) {
            long from = reached;
            ChangeBatch batch = database.call(session -> ChangeBatch.read(session, position.get(), from));
            if (from < batch.head().compacted()) {
                throw new CompactedException(from, batch.head().compacted());
            }
            batch.changes().filter(change -> change.revision() <= upTo).forEach(consumer);
            reached = batch.lastRevision();
        }
    }

    /** Writes the entries and their history in the format of the in-memory store. */
    void checkpoint(Path directory) {
        readSnapshot(LATEST, (session, head) -> {
            KeyRange base = KeyRange.of("", null, head.compacted());
            try (CheckpointWriter writer = new CheckpointWriter(directory, head.latest(), head.compacted())) {
                writer.writeCount(base.count(session));
                base.forEach(session, writer::writeEntry);
                writeHistory(session, head, writer);
            }
            return directory;
        });
    }

    private void writeHistory(Session session, Head head, CheckpointWriter writer) throws SQLException {
        writer.writeCount(session.queryOne(
                "SELECT count(*) FROM \"davit\".store_versions WHERE revision > ? AND key IS NOT NULL",
                row -> row.getLong(1),
                head.compacted()));
        for (long reached = head.compacted(); reached < head.latest(); ) {
            ChangeBatch batch = ChangeBatch.read(session, Position.NONE, reached);
            batch.changes().forEach(writer::writeChange);
            reached = batch.lastRevision();
        }
    }

    private <T> T readSnapshot(long revision, SnapshotReader<T> reader) {
        return database.call(session -> {
            Position known = position.get(); // before the snapshot, which must contain it
            return Database.inSnapshot(session, snapshot -> {
                        Head head = Head.read(snapshot, known);
                        return new Read<>(head, Math.min(revision, head.latest()), reader.read(snapshot, head));
                    })
                    .confirmedBy(confirmations, session);
        });
    }

    static String keyOf(ResultSet row) throws SQLException {
        return new String(row.getBytes("key"), UTF_8);
    }

    static @Nullable Entry entryOrNull(ResultSet row) throws SQLException {
        byte[] value = row.getBytes("value");
        return value == null ? null : new Entry(keyOf(row), value, row.getLong("created"), row.getLong("revision"));
    }
}
