package io.davit.backup;

import io.davit.backup.capture.CaptureResult;
import io.davit.crds.backup.Backup;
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

    private static final String CHECKED_SPEC_FIELD = "checkedSpec";

    private RunMetadata() {}

    /** Records that the author of this spec may read its volumes, so that a later change of the policy casts no doubt on it. */
    static void addCheckedSpec(ObjectNode metadata, Backup backup) {
        metadata.put(CHECKED_SPEC_FIELD, specId(backup));
    }

    static boolean recordsCheckedSpec(Run run, Backup backup) {
        return run.metadata().path(CHECKED_SPEC_FIELD).asString("").equals(specId(backup));
    }

    private static String specId(Backup backup) {
        return backup.getMetadata().getUid() + "/" + backup.getMetadata().getGeneration();
    }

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
        return objectUid(storedRun).equals(run.getMetadata().getUid());
    }

    /** Returns the UID of the run's BackupRun; empty if it had none. */
    static String objectUid(Run run) {
        return run.metadata().path(RUN_FIELD).path(UID_FIELD).asString("");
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
