package io.davit.storage.embedded;

import java.util.ArrayList;
import java.util.List;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * Deletes the rows that compaction has made unreachable.
 *
 * <p>A write supersedes the key's previous version, and a deletion also makes its own tombstone obsolete, so the change
 * log alone identifies all rows to delete. Each step also deletes its part of the log, so an interrupted sweep resumes
 * where it stopped.
 */
final class CompactionSweep {

    private static final int BATCH_SIZE = 1000;

    private final RocksDatabase rocks;

    CompactionSweep(RocksDatabase rocks) {
        this.rocks = rocks;
    }

    /** Sweeps up to and including this revision, which readers already treat as compacted. */
    void sweepUpTo(long revision) {
        long swept = rocks.execute(db -> RowFormat.decodeLong(db.get(RowFormat.SWEPT_REVISION_KEY)));
        while (swept < revision) {
            List<RowFormat.LogEntry> logEntries = readLog(swept, revision);
            swept = logEntries.size() < BATCH_SIZE
                    ? revision
                    : logEntries.getLast().revision();
            deleteCompactedRows(logEntries, swept);
        }
    }

    private List<RowFormat.LogEntry> readLog(long after, long upTo) {
        return rocks.iterate(rows -> {
            List<RowFormat.LogEntry> logEntries = new ArrayList<>(BATCH_SIZE);
            for (rows.seek(RowFormat.logKey(after + 1));
                    rows.isValid() && logEntries.size() < BATCH_SIZE;
                    rows.next()) {
                byte[] row = rows.key();
                if (!RowFormat.isLogKey(row) || RowFormat.logRevision(row) > upTo) {
                    break;
                }
                logEntries.add(RowFormat.decodeLogEntry(row, rows.value()));
            }
            return logEntries;
        });
    }

    private void deleteCompactedRows(List<RowFormat.LogEntry> logEntries, long swept) {
        try (WriteBatch rows = new WriteBatch()) {
            for (RowFormat.LogEntry logged : logEntries) {
                rows.delete(RowFormat.logKey(logged.revision()));
                if (logged.previousRevision() != 0) {
                    rows.delete(RowFormat.versionKey(logged.key(), logged.previousRevision()));
                }
                if (!logged.present()) {
                    rows.delete(RowFormat.versionKey(logged.key(), logged.revision()));
                }
            }
            rows.put(RowFormat.SWEPT_REVISION_KEY, RowFormat.encodeLong(swept));
            rocks.writeWithoutSync(rows);
        } catch (RocksDBException e) {
            throw new IllegalStateException("cannot build a RocksDB write batch", e);
        }
    }
}
