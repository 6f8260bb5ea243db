package io.davit.backup;

import io.davit.backup.capture.CaptureResult;
import io.davit.crds.backup.BackupRun;
import io.davit.repository.run.Run;
import tools.jackson.databind.node.ObjectNode;

/** The metadata stored with a backup. */
final class RunMetadata {

    /** The field that holds all metadata except that of the capture. */
    private static final String RUN_FIELD = "run";

    private static final String UID_FIELD = "uid";
    private static final String OBJECTS_FIELD = "objects";
    private static final String REVISION_FIELD = "revision";
    private static final String REVISION_SKEW_FIELD = "skew";

    private RunMetadata() {}

    static ObjectNode build(CaptureResult captureResult, BackupRun run) {
        ObjectNode metadata = captureResult.metadata().deepCopy();
        ObjectNode runNode = metadata.putObject(RUN_FIELD);
        runNode.put(UID_FIELD, run.getMetadata().getUid());
        runNode.put(OBJECTS_FIELD, captureResult.objectCount());
        runNode.put(REVISION_SKEW_FIELD, captureResult.skew());
        captureResult.revision().ifPresent(revision -> runNode.put(REVISION_FIELD, revision));
        return metadata;
    }

    static boolean belongsTo(Run storedRun, BackupRun run) {
        return storedRun
                .metadata()
                .path(RUN_FIELD)
                .path(UID_FIELD)
                .asString("")
                .equals(run.getMetadata().getUid());
    }

    static long objectCount(Run run) {
        return run.metadata().path(RUN_FIELD).path(OBJECTS_FIELD).asLong(0);
    }

    static long revisionSkew(Run run) {
        return run.metadata().path(RUN_FIELD).path(REVISION_SKEW_FIELD).asLong(0);
    }

    static String revision(Run run) {
        return run.metadata().path(RUN_FIELD).path(REVISION_FIELD).asString("");
    }
}
