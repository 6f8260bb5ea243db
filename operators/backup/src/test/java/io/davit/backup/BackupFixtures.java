package io.davit.backup;

import io.davit.crds.backup.Backup;
import io.davit.crds.backup.Backup.Source;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.util.List;

/** Backups for tests. */
public final class BackupFixtures {

    private BackupFixtures() {}

    /** One in the namespace {@code default}. */
    public static Backup backupOf(Source... sources) {
        Backup backup = new Backup();
        backup.setMetadata(new ObjectMetaBuilder()
                .withNamespace("default")
                .withName("nightly")
                .build());
        backup.setSpec(new Backup.Spec(
                null, List.of(sources), null, null, false, Backup.ConcurrencyPolicy.Forbid, null, null, null, null));
        return backup;
    }

    public static Source namespace(String name) {
        return new Source(List.of(name), false, null, null, null, null, null);
    }

    public static Source cluster() {
        return new Source(null, true, null, null, null, null, null);
    }

    public static Source volume(String namespace, String claim) {
        return new Source(null, false, null, null, null, new Backup.Volume(namespace, claim, "busybox"), null);
    }

    public static Source command(Backup.Command command) {
        return new Source(null, false, null, null, null, null, command);
    }
}
