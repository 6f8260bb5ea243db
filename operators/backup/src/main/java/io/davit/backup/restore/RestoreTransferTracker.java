package io.davit.backup.restore;

import io.davit.backup.content.DataPath;
import io.davit.backup.progress.TransferMeter;
import io.davit.backup.progress.TransferOffsetTracker;
import io.davit.crds.backup.Transfer;
import io.davit.repository.index.Entry;
import io.davit.repository.run.Run;
import java.io.InputStream;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Measures the bytes of a restore: those of application data, or those of the objects if there is no such data. The two
 * are restored at such different rates that their sum would give no useful estimate.
 */
final class RestoreTransferTracker {

    private final TransferMeter transferMeter;
    private final Consumer<Transfer> listener;

    /** The objects that have not been counted yet. An object can be attempted several times. */
    private final Set<Entry> uncountedObjects = ConcurrentHashMap.newKeySet();

    /** The sizes of the unfinished data. */
    private final Map<DataPath, Long> pendingDataSizes = new HashMap<>();

    private RestoreTransferTracker(InstantSource clock, Consumer<Transfer> listener) {
        this.transferMeter = new TransferMeter(clock, listener);
        this.listener = listener;
    }

    /** Returns a transfer that reports nothing, for a dry run. */
    static RestoreTransferTracker noop(InstantSource clock) {
        return new RestoreTransferTracker(clock, _ -> {});
    }

    /** @param entries the run's application data, by path */
    static RestoreTransferTracker of(
            List<PlannedAction> planned,
            List<DataPath> paths,
            Map<String, Entry> entries,
            Run run,
            InstantSource clock,
            Consumer<Transfer> listener) {
        RestoreTransferTracker transfer = new RestoreTransferTracker(clock, listener);
        for (DataPath path : paths) {
            Entry entry = entries.get(path.dataPath());
            if (entry != null) {
                transfer.pendingDataSizes.put(path, entry.size());
            }
            path.findStoredVolume(run).ifPresent(volume -> transfer.pendingDataSizes.put(path, volume.bytes()));
        }
        if (transfer.pendingDataSizes.isEmpty()) {
            planned.forEach(each -> transfer.uncountedObjects.add(each.entry()));
        }
        transfer.transferMeter.setExpectedBytes(transfer.remainingDataBytes()
                + transfer.uncountedObjects.stream().mapToLong(Entry::size).sum());
        return transfer;
    }

    void countObjectBytes(PlannedAction object) {
        if (uncountedObjects.remove(object.entry())) {
            transferMeter.addBytes(object.entry().size());
        }
    }

    TransferOffsetTracker newOffsetTracker() {
        return new TransferOffsetTracker(transferMeter::addBytes);
    }

    InputStream countingStream(InputStream content) {
        return transferMeter.countingStream(content);
    }

    /** Removes from the total whatever was not read of this data, because it was skipped or failed. */
    synchronized void finish(DataPath path) {
        if (pendingDataSizes.remove(path) == null) {
            return;
        }
        if (pendingDataSizes.isEmpty()) {
            reportFinalCount();
        } else {
            transferMeter.setExpectedBytes(transferMeter.currentProgress().bytesDone() + remainingDataBytes());
            listener.accept(transferMeter.currentProgress());
        }
    }

    /** Reports the final count, without an estimate. */
    void reportFinalCount() {
        long done = transferMeter.currentProgress().bytesDone();
        listener.accept(new Transfer(done, done, null, null));
    }

    private long remainingDataBytes() {
        return pendingDataSizes.values().stream().mapToLong(Long::longValue).sum();
    }
}
