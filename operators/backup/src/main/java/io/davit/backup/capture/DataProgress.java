package io.davit.backup.capture;

import io.davit.backup.content.DataPath;
import io.davit.backup.progress.TransferMeter;
import java.util.HashMap;
import java.util.Map;

/** Estimates the total size of a run that has no previous one, as soon as all remaining transfers have begun. Thread-safe. */
final class DataProgress {

    private final TransferMeter meter;

    /** The bytes that each unfinished transfer has left; absent until its size is known. */
    private final Map<DataPath, Long> remainingBytes = new HashMap<>();

    private long pendingTransfers;

    DataProgress(TransferMeter meter) {
        this.meter = meter;
    }

    synchronized void expectTransfers(long count) {
        pendingTransfers = count;
    }

    /** Returns whether a volume's size can contribute to the estimate. */
    synchronized boolean needsSize(int parallelism) {
        return pendingTransfers <= parallelism && meter.currentProgress().totalBytes() == null;
    }

    synchronized void setRemaining(DataPath path, long bytes) {
        remainingBytes.put(path, bytes);
        updateEstimate();
    }

    synchronized void addTransferredBytes(DataPath path, long bytes) {
        remainingBytes.computeIfPresent(path, (_, left) -> Math.max(0, left - bytes));
        meter.addBytes(bytes);
    }

    synchronized void finish(DataPath path) {
        pendingTransfers--;
        remainingBytes.remove(path);
        updateEstimate();
    }

    private void updateEstimate() {
        if (pendingTransfers > 0
                && remainingBytes.size() >= pendingTransfers
                && meter.currentProgress().totalBytes() == null) {
            meter.setExpectedBytes(meter.currentProgress().bytesDone()
                    + remainingBytes.values().stream()
                            .mapToLong(Long::longValue)
                            .sum());
        }
    }
}
