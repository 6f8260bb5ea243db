package io.davit.backup;

import io.davit.crds.backup.Backup;
import io.davit.crds.backup.Backup.Source;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;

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
        backup.setSpec(TestSpecs.backupSpec(
                null, List.of(sources), null, null, false, Backup.ConcurrencyPolicy.Forbid, null, null, null, null));
        return backup;
    }

    public static Source namespaceSource(String name) {
        return new Source(List.of(name), false, null, null, null, null, null);
    }

    /** A namespace without the data of its PVCs. */
    public static Source objectSource(String name, @Nullable List<String> resources) {
        return new Source(List.of(name), false, null, resources, List.of("volumes"), null, null);
    }

    public static Source clusterSource() {
        return new Source(null, true, null, null, null, null, null);
    }

    public static Source volumeSource(String namespace, String pvcName) {
        return new Source(
                null,
                false,
                null,
                null,
                null,
                new Backup.Volume(namespace, pvcName, "busybox", null, null, null, null),
                null);
    }

    public static Source commandSource(Backup.Command command) {
        return new Source(null, false, null, null, null, null, command);
    }
}
