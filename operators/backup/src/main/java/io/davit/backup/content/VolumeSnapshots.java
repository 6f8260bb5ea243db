package io.davit.backup.content;

import org.jspecify.annotations.Nullable;

/**
 * API paths, labels and annotations of volume snapshots.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/storage/volume-snapshots/">Volume snapshots</a>
 */
public final class VolumeSnapshots {

    public static final String GROUP = "snapshot.storage.k8s.io";
    public static final String API_VERSION = GROUP + "/v1";

    /**
     * Marks snapshots and clones that belong to a run, which excludes them from object backups. On a VolumeSnapshotContent, the
     * value is the Backup's namespace.
     */
    public static final String BACKUP_SNAPSHOT_LABEL = "davit.io/backup-snapshot";

    /** The annotation that names a snapshot's run until the run is committed. */
    public static final String UNCOMMITTED_ANNOTATION = "davit.io/incomplete-backup-run";

    private VolumeSnapshots() {}

    /** Returns the path of the VolumeSnapshots in all namespaces. */
    public static ObjectPath snapshotsPath() {
        return path("volumesnapshots", null, "");
    }

    public static ObjectPath contentsPath() {
        return path("volumesnapshotcontents", null, "");
    }

    public static ObjectPath snapshotPath(String namespace, String name) {
        return path("volumesnapshots", namespace, name);
    }

    public static ObjectPath contentPath(String name) {
        return path("volumesnapshotcontents", null, name);
    }

    public static ObjectPath classesPath() {
        return path("volumesnapshotclasses", null, "");
    }

    private static ObjectPath path(String plural, @Nullable String namespace, String name) {
        return new ObjectPath(GROUP, "v1", plural, namespace, name);
    }
}
