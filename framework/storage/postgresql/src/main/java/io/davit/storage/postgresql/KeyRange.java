package io.davit.storage.postgresql;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.davit.storage.Entry;
import io.davit.storage.Page;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The keys from {@code start} and before {@code end}, at a revision. They are fetched in parts of a limited size. */
@SuppressWarnings("ArrayRecordComponent") // never compared
record KeyRange(byte[] start, byte[] end, long revision) {

    private static final int MAX_FETCH_ROWS = 1000;

    private static final String ENTRIES = """
            FROM (SELECT DISTINCT ON (key) key, value, created, revision FROM "davit".store_versions
              WHERE key >= ? AND key < ? AND revision <= ? ORDER BY key, revision DESC) v
            WHERE created > 0""";

    /** PostgreSQL knows the length of a value without reading it. */
    private static final String FETCH = """
            SELECT * FROM (
              SELECT *, count(*) OVER () AS candidates, sum(length(value)) OVER (ORDER BY key) - length(value) AS earlier_bytes
              FROM (SELECT * %s ORDER BY key LIMIT ?) limited) measured
            WHERE earlier_bytes < ? ORDER BY key""".formatted(ENTRIES);

    /** @param candidates the number of entries before the limit on their size was applied */
    private record Part(List<Entry> entries, long candidates) {

        static Part of(ResultSet rows) throws SQLException {
            List<Entry> entries = new ArrayList<>();
            long candidates = 0;
            while (rows.next()) {
                entries.add(Objects.requireNonNull(VersionReader.entryOrNull(rows)));
                candidates = rows.getLong("candidates");
            }
            return new Part(entries, candidates);
        }
    }

    static KeyRange of(String prefix, @Nullable String after, long revision) {
        byte[] start = prefix.getBytes(UTF_8);
        byte[] end = Arrays.copyOf(start, start.length + 1);
        end[start.length] = (byte) 0xff; // occurs in no UTF-8 text
        KeyRange all = new KeyRange(start, end, revision);
        return after == null ? all : all.after(after);
    }

    private KeyRange after(String key) {
        byte[] next = (key + '\0').getBytes(UTF_8);
        return Arrays.compareUnsigned(next, start) > 0 ? new KeyRange(next, end, revision) : this;
    }

    long count(Session session) throws SQLException {
        return session.queryOne("SELECT count(*) " + ENTRIES, row -> row.getLong(1), start, end, revision);
    }

    void forEach(Session session, Consumer<Entry> consumer) throws SQLException {
        read(session, Long.MAX_VALUE, Long.MAX_VALUE, consumer);
    }

    /** Passes entries to the consumer until they reach a limit. Returns the rest, or null if it is known to be empty. */
    @Nullable
    KeyRange read(Session session, long maxEntries, long maxBytes, Consumer<Entry> consumer) throws SQLException {
        KeyRange rest = this;
        for (long entries = 0, bytes = 0; entries < maxEntries && bytes < maxBytes; ) {
            long rows = Math.min(maxEntries - entries, MAX_FETCH_ROWS);
            Part part = session.query(
                    FETCH, Part::of, rest.start, end, revision, rows, Math.min(maxBytes - bytes, Page.MAX_BYTES));
            part.entries().forEach(consumer);
            if (part.candidates() < rows && part.candidates() == part.entries().size()) {
                return null;
            }
            entries += part.entries().size();
            bytes += part.entries().stream()
                    .mapToLong(entry -> entry.value().length)
                    .sum();
            rest = after(part.entries().getLast().key());
        }
        return rest;
    }
}
