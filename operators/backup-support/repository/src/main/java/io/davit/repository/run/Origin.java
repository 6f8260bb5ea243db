package io.davit.repository.run;

/**
 * The cluster that writes a run.
 *
 * @param cluster the cluster's ID
 * @param revision the cluster's current resource version, or 0 if it is unknown
 */
public record Origin(String cluster, long revision) {}
