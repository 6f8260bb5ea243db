package io.davit.operator;

/**
 * A parameter that tells a method in which cluster its resource is stored. If an application serves several clusters,
 * resources in two of them can have the same namespace and name.
 *
 * @param name the cluster's key in {@code davit.operator.clusters}, or {@code default} without that property
 */
public record HomeCluster(String name) {

    /** The cluster of an application that does not set {@code davit.operator.clusters}. */
    public static final HomeCluster DEFAULT = new HomeCluster("default");
}
