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
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reads entries and their history. */
record VersionReader(Database database, Supplier<Position> position) {

    static final long LATEST = Long.MAX_VALUE;

    private static final long NO_LIMIT = Long.MAX_VALUE;

    /** With an equality, the planner might search the primary key backward instead. */
    private static final String GET = """
            SELECT * FROM "davit".store_head(?, ?) LEFT JOIN (
              SELECT * FROM "davit".store_versions WHERE key BETWEEN ? AND ? AND revision <= ?
              ORDER BY key, revision DESC LIMIT 1) v ON true""";

    private static final String RANGE = """
            FROM (SELECT DISTINCT ON (key) key, value, created, revision FROM "davit".store_versions
              WHERE key >= ? AND key < ? AND revision <= ? ORDER BY key, revision DESC) v
            WHERE created > 0""";

    /** The keys from {@code start} and before {@code end}, at a revision. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Range(byte[] start, byte[] end, long revision) {

        static Range of(String prefix, @Nullable String after, long revision) {
            byte[] start = prefix.getBytes(UTF_8);
            byte[] end = Arrays.copyOf(start, start.length + 1);
            end[start.length] = (byte) 0xff; // occurs in no UTF-8 text
            byte[] next = after == null ? start : (after + '\0').getBytes(UTF_8);
            return new Range(Arrays.compareUnsigned(next, start) > 0 ? next : start, end, revision);
        }

        long count(Session session) throws SQLException {
            return session.queryOne("SELECT count(*) " + RANGE, row -> row.getLong(1), start, end, revision);
        }

        void forEach(Session session, long limit, Consumer<Entry> consumer) throws SQLException {
            session.forEachRow(
                    "SELECT * " + RANGE + " ORDER BY key LIMIT ?",
                    row -> consumer.accept(Objects.requireNonNull(entryOrNull(row))),
                    start,
                    end,
                    revision,
                    limit);
        }
    }

    Optional<Entry> get(String key, long revision) {
        byte[] bytes = key.getBytes(UTF_8);
        Position known = position.get();
        return database.call(session -> session.queryOne(
                GET,
                row -> {
                    if (revision != LATEST) {
                        Head.of(row).requireReadable(revision);
                    }
                    return Optional.ofNullable(entryOrNull(row));
                },
                known.revision(),
                known.writtenAt(),
                bytes,
                bytes,
                revision));
    }

    Page list(String prefix, @Nullable String after, int limit, long revision) {
        return database.callInSnapshot(session -> {
            Head head = Head.read(session, position.get());
            if (revision != LATEST) {
                head.requireReadable(revision);
            }
            Range range = Range.of(prefix, after, Math.min(revision, head.latest()));
            List<Entry> entries = new ArrayList<>();
            range.forEach(session, limit == 0 ? NO_LIMIT : limit, entries::add);
            long remaining = limit > 0 && entries.size() == limit ? range.count(session) - limit : 0;
            return new Page(entries, range.revision(), remaining > 0, remaining);
        });
    }

    <T> Scan<T> scan(String prefix, Function<Entry, T> mapper) {
        return database.callInSnapshot(session -> {
            long revision = Head.read(session, position.get()).latest();
            List<T> items = new ArrayList<>();
            Range.of(prefix, null, revision).forEach(session, NO_LIMIT, entry -> items.add(mapper.apply(entry)));
            return new Scan<>(items, revision);
        });
    }

    void replay(long after, long upTo, Consumer<Change> consumer) {
        for (long reached = after; reached < upTo; ) {
            long from = reached;
            ChangeBatch batch = database.call(session -> ChangeBatch.read(session, position.get(), from));
            if (from < batch.head().compacted()) {
                throw new CompactedException(from, batch.head().compacted());
            }
            batch.rows().stream()
                    .map(ChangeBatch.Row::change)
                    .filter(change -> change != null && change.revision() <= upTo)
                    .forEach(consumer);
            reached = batch.rows().getLast().position().revision();
        }
    }

    /** Writes the entries and their history in the format of the in-memory store. */
    void checkpoint(Path directory) {
        String changes = "FROM \"davit\".store_versions WHERE revision > ? AND key IS NOT NULL";
        database.callInSnapshot(session -> {
            Head head = Head.read(session, position.get());
            Range base = Range.of("", null, head.compacted());
            try (CheckpointWriter writer = new CheckpointWriter(directory, head.latest(), head.compacted())) {
                writer.writeCount(base.count(session));
                base.forEach(session, NO_LIMIT, writer::writeEntry);
                writer.writeCount(
                        session.queryOne("SELECT count(*) " + changes, row -> row.getLong(1), head.compacted()));
                session.forEachRow(
                        "SELECT * " + changes + " ORDER BY revision",
                        row -> writer.writeChange(
                                new Change(keyOf(row), row.getLong("revision"), entryOrNull(row), null)),
                        head.compacted());
            }
            return directory;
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
