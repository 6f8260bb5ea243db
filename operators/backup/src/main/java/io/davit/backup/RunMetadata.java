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
        ObjectNode facts = captureResult.facts().deepCopy();
        ObjectNode own = facts.putObject(RUN);
        own.put(UID, run.getMetadata().getUid());
        own.put(OBJECTS, captureResult.objects());
        own.put(SKEW, captureResult.skew());
        captureResult.revision().ifPresent(revision -> own.put(REVISION, revision));
        return facts;
    }

    static boolean isOf(Run copy, BackupRun run) {
        return copy.facts()
                .path(RUN)
                .path(UID)
                .asString("")
                .equals(run.getMetadata().getUid());
    }

    static long objects(Run copy) {
        return copy.facts().path(RUN).path(OBJECTS).asLong(0);
    }

    static long skew(Run copy) {
        return copy.facts().path(RUN).path(SKEW).asLong(0);
    }

    static String revision(Run copy) {
        return copy.facts().path(RUN).path(REVISION).asString("");
    }
}
