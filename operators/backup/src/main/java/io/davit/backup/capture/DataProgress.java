package io.davit.backup.capture;

import io.davit.backup.content.DataPath;
import io.davit.backup.progress.TransferMeter;
import java.util.HashMap;
import java.util.Map;

/** Estimates the total size of a run that has no previous one, as soon as all remaining transfers have begun. Thread-safe. */
final class DataProgress {

    private final TransferMeter transferMeter;

    /** The bytes that each unfinished transfer has left; absent until its size is known. */
    private final Map<DataPath, Long> remainingBytesByPath = new HashMap<>();

    private long pendingTransferCount;

    DataProgress(TransferMeter transferMeter) {
        this.transferMeter = transferMeter;
    }

    synchronized void setExpectedTransferCount(long count) {
        pendingTransferCount = count;
    }

    /** Returns whether a volume's size can contribute to the estimate. */
    synchronized boolean needsSizeEstimate(int parallelism) {
        return pendingTransferCount <= parallelism
                && transferMeter.currentProgress().totalBytes() == null;
    }

    synchronized void setRemainingBytes(DataPath path, long bytes) {
        remainingBytesByPath.put(path, bytes);
        updateEstimate();
    }

    synchronized void addTransferredBytes(DataPath path, long bytes) {
        remainingBytesByPath.computeIfPresent(path, (_, left) -> Math.max(0, left - bytes));
        transferMeter.addBytes(bytes);
    }

    synchronized void finish(DataPath path) {
        pendingTransferCount--;
        remainingBytesByPath.remove(path);
        updateEstimate();
    }

    private void updateEstimate() {
        if (pendingTransferCount > 0
                && remainingBytesByPath.size() >= pendingTransferCount
                && transferMeter.currentProgress().totalBytes() == null) {
            transferMeter.setExpectedBytes(transferMeter.currentProgress().bytesDone()
                    + remainingBytesByPath.values().stream()
                            .mapToLong(Long::longValue)
                            .sum());
        }
    }
}
