package io.davit.backup.capture;

import io.davit.backup.content.DataPath;
import io.davit.backup.progress.TransferMeter;
import java.util.HashMap;
import java.util.Map;

/** Estimates the total size of a run that has no previous one, as soon as all remaining transfers have begun. Thread-safe. */
final class DataProgress {

    private final TransferMeter meter;

    /** The bytes that each unfinished transfer has left; absent until its size is known. */
    private final Map<DataPath, Long> remaining = new HashMap<>();

    private long unfinished;

    DataProgress(TransferMeter meter) {
        this.meter = meter;
    }

    synchronized void expectTransfers(long count) {
        unfinished = count;
    }

    /** Returns whether a volume's size can contribute to the estimate. */
    synchronized boolean needsSize(int parallelism) {
        return unfinished <= parallelism && meter.current().totalBytes() == null;
    }

    synchronized void setRemaining(DataPath path, long bytes) {
        remaining.put(path, bytes);
        estimate();
    }

    synchronized void add(DataPath path, long bytes) {
        remaining.computeIfPresent(path, (_, left) -> Math.max(0, left - bytes));
        meter.add(bytes);
    }

    synchronized void finish(DataPath path) {
        unfinished--;
        remaining.remove(path);
        estimate();
    }

    private void estimate() {
        if (unfinished > 0 && remaining.size() >= unfinished && meter.current().totalBytes() == null) {
            meter.expect(meter.current().bytesDone()
                    + remaining.values().stream().mapToLong(Long::longValue).sum());
        }
    }
}
