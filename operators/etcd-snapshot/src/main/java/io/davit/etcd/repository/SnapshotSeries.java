package io.davit.etcd.repository;

/** Names the repository series of scheduled and manual snapshots. */
public final class SnapshotSeries {

    private static final String ETCD_PATH_SEGMENT = "/etcd/";

    /** The prefix for manual snapshots. No schedule has a slash in its name. */
    private static final String MANUAL_SNAPSHOT_PREFIX = "snapshot/";

    private SnapshotSeries() {}

    public static String ofSchedule(String namespace, String name) {
        return namespace + ETCD_PATH_SEGMENT + name;
    }

    /** Returns the series of a manually created EtcdSnapshot, which no schedule manages. */
    public static String ofManualSnapshot(String namespace, String name) {
        return namespace + ETCD_PATH_SEGMENT + MANUAL_SNAPSHOT_PREFIX + name;
    }

    /** Returns the display name: {@code NAMESPACE/NAME}, or {@code NAMESPACE/snapshot/NAME} without a schedule. */
    public static String displayName(String series) {
        return series.replaceFirst(ETCD_PATH_SEGMENT, "/");
    }
}
