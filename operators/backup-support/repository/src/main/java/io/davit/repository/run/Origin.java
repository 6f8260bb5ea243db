package io.davit.repository.run;

/**
 * The cluster that writes a run.
 *
 * @param cluster the cluster's ID
 * @param revision the cluster's current resource version, or 0 if it is unknown
 * @param abandonedId an ID that the cluster has given up because another one writes under it; empty if there is none
 */
public record Origin(String cluster, long revision, String abandonedId) {

    public Origin(String cluster, long revision) {
        this(cluster, revision, "");
    }
}
