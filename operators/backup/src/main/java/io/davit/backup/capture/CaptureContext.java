package io.davit.backup.capture;

import io.davit.backup.progress.TransferMeter;
import java.time.InstantSource;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Connects a capture to its BackupRun.
 *
 * @param runUid the UID of the BackupRun
 * @param transferMeter counts the application data
 * @param progressListener receives a description of the current step
 */
public record CaptureContext(
        String runUid, VolumeLimits volumeLimits, TransferMeter transferMeter, Consumer<String> progressListener) {

    /** Returns the context of a capture that has no BackupRun. */
    public static CaptureContext withoutBackupRun(Consumer<String> progressListener) {
        return new CaptureContext(
                UUID.randomUUID().toString(),
                VolumeLimits.NONE,
                new TransferMeter(InstantSource.system(), _ -> {}),
                progressListener);
    }
}
