package io.davit.backup;

import io.davit.backup.capture.CaptureResult;
import io.davit.crds.backup.BackupRun;
import io.davit.repository.run.Run;
import tools.jackson.databind.node.ObjectNode;

/** The metadata stored with a backup. */
final class RunMetadata {

    /** The field that holds all metadata except that of the capture. */
    private static final String RUN = "run";

    private static final String UID = "uid";
    private static final String OBJECTS = "objects";
    private static final String REVISION = "revision";
    private static final String SKEW = "skew";

    private RunMetadata() {}

    static ObjectNode of(CaptureResult captureResult, BackupRun run) {
        ObjectNode metadata = captureResult.metadata().deepCopy();
        ObjectNode runNode = metadata.putObject(RUN);
        runNode.put(UID, run.getMetadata().getUid());
        runNode.put(OBJECTS, captureResult.objectCount());
        runNode.put(SKEW, captureResult.skew());
        captureResult.revision().ifPresent(revision -> runNode.put(REVISION, revision));
        return metadata;
    }

    static boolean belongsTo(Run storedRun, BackupRun run) {
        return storedRun
                .metadata()
                .path(RUN)
                .path(UID)
                .asString("")
                .equals(run.getMetadata().getUid());
    }

    static long objectCount(Run run) {
        return run.metadata().path(RUN).path(OBJECTS).asLong(0);
    }

    static long skew(Run run) {
        return run.metadata().path(RUN).path(SKEW).asLong(0);
    }

    static String revision(Run run) {
        return run.metadata().path(RUN).path(REVISION).asString("");
    }
}
