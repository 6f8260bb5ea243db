package io.davit.backup.capture;

import io.davit.backup.progress.TransferMeter;
import java.time.InstantSource;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Connects a capture to its BackupRun.
 *
 * @param runUid the UID of the BackupRun
 * @param meter counts the application data
 * @param progress receives a description of the current step
 */
public record CaptureContext(String runUid, TransferMeter meter, Consumer<String> progress) {

    /** Returns the context of a capture that has no BackupRun. */
    public static CaptureContext of(Consumer<String> progress) {
        return new CaptureContext(
                UUID.randomUUID().toString(), new TransferMeter(InstantSource.system(), _ -> {}), progress);
    }
}
