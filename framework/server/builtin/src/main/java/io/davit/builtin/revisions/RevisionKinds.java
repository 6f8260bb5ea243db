package io.davit.builtin.revisions;

import io.davit.builtin.kind.BuiltInKind;
import java.util.List;

/** Declares ControllerRevision. */
public final class RevisionKinds {

    private RevisionKinds() {}

    public static List<BuiltInKind> all() {
        return List.of(BuiltInKind.of("apps/v1", "ControllerRevision", "controllerrevisions")
                .namespaced()
                .columns(RevisionColumns::forControllerRevisions)
                .fullMetadataChecks(1)
                .finalizerChecks(2)
                .withStrategy(new ControllerRevisionStrategy()));
    }
}
