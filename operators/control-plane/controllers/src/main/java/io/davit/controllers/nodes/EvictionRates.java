package io.davit.controllers.nodes;

/**
 * How many nodes a second may lose their pods in one zone, by the flags of kube-controller-manager.
 *
 * @param usual {@code --node-eviction-rate}
 * @param secondary {@code --secondary-node-eviction-rate}: where much of a large zone fails
 * @param unhealthy {@code --unhealthy-zone-threshold}: how much of a zone that is, from 0 to 1
 * @param large {@code --large-cluster-size-threshold}: a zone of so many nodes is still small, and then keeps its pods
 * @see <a href="https://kubernetes.io/docs/concepts/architecture/nodes/#rate-limits-on-eviction">Rate limits on eviction</a>
 */
public record EvictionRates(double usual, double secondary, double unhealthy, int large) {

    public static final EvictionRates USUAL = new EvictionRates(0.1, 0.01, 0.55, 50);

    /** So many may always fail. */
    private static final int FEW = 2;

    /** A zone without any ready node has failed by itself, while others have not: there the usual rate holds. */
    double in(Outage.Zone zone) {
        boolean partly = zone.ready() > 0 && zone.bad() > FEW && zone.bad() >= unhealthy * zone.size();
        return !partly ? usual : zone.size() > large ? secondary : 0;
    }
}
