package io.davit.controllers.nodes;

/**
 * The per-zone rate limits on node eviction, in nodes per second, as set by kube-controller-manager's flags.
 *
 * @param primaryRate {@code --node-eviction-rate}
 * @param secondaryRate {@code --secondary-node-eviction-rate}, for a large zone that is unhealthy
 * @param unhealthyZoneThreshold {@code --unhealthy-zone-threshold}: the fraction of not-ready nodes, from 0 to 1, at which a zone is
 *     unhealthy
 * @param largeClusterThreshold {@code --large-cluster-size-threshold}: evictions stop in an unhealthy zone with at most this many nodes
 * @see <a href="https://kubernetes.io/docs/concepts/architecture/nodes/#rate-limits-on-eviction">Rate limits on
 *     eviction</a>
 */
public record EvictionRates(
        double primaryRate, double secondaryRate, double unhealthyZoneThreshold, int largeClusterThreshold) {

    public static final EvictionRates DEFAULT = new EvictionRates(0.1, 0.01, 0.55, 50);

    /** Up to this many not-ready nodes never make a zone unhealthy. */
    private static final int MAX_NOT_READY_IN_HEALTHY_ZONE = 2;

    /**
     * Returns a zone's eviction rate. The normal rate applies to a zone without any ready node, because that zone has
     * failed while others have not.
     */
    double rateFor(ZoneHealth.Zone zone) {
        boolean partialDisruption = zone.readyCount() > 0
                && zone.notReadyCount() > MAX_NOT_READY_IN_HEALTHY_ZONE
                && zone.notReadyCount() >= unhealthyZoneThreshold * zone.size();
        return !partialDisruption ? primaryRate : zone.size() > largeClusterThreshold ? secondaryRate : 0;
    }
}
