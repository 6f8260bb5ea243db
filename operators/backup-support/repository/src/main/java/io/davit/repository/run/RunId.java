package io.davit.repository.run;

/**
 * Identifies a run in a repository.
 *
 * @param series the series that the run belongs to, such as {@code shop/nightly}, the namespace and name of a Backup
 * @param name the run's name within its series
 */
public record RunId(String series, String name) {

    private static final char CLUSTER_SUFFIX_SEPARATOR = '@';
    private static final int SUFFIX_LENGTH = 8;

    /** Returns the ID under which a cluster stores this run if another cluster already uses the name. */
    public RunId withClusterSuffix(String cluster) {
        return new RunId(
                series,
                name + CLUSTER_SUFFIX_SEPARATOR + cluster.substring(Math.max(0, cluster.length() - SUFFIX_LENGTH)));
    }

    /** Returns the ID without a cluster suffix. Its name is that of the BackupRun or EtcdSnapshot. */
    public RunId withoutClusterSuffix() {
        int at = name.indexOf(CLUSTER_SUFFIX_SEPARATOR);
        return at < 0 ? this : new RunId(series, name.substring(0, at));
    }

    @Override
    public String toString() {
        return series + "/" + name;
    }
}
