package io.davit.etcd.repository;

/** Names the repository series of scheduled and unscheduled snapshots. */
public final class SnapshotSeries {

    private static final String ETCD = "/etcd/";

    /** The prefix for unscheduled snapshots. No schedule has a slash in its name. */
    private static final String UNSCHEDULED_PREFIX = "snapshot/";

    private SnapshotSeries() {}

    public static String ofSchedule(String namespace, String name) {
        return namespace + ETCD + name;
    }

    /** Returns the series of a manually created EtcdSnapshot, which no schedule manages. */
    public static String unscheduled(String namespace, String name) {
        return namespace + ETCD + UNSCHEDULED_PREFIX + name;
    }

    /** Returns the display name: {@code NAMESPACE/NAME}, or {@code NAMESPACE/snapshot/NAME} without a schedule. */
    public static String displayName(String series) {
        return series.replaceFirst(ETCD, "/");
    }
}
