package io.davit.app.up.flags;

import io.davit.app.cli.Problem;
import io.davit.balancer.IngressController;
import io.davit.balancer.LoopbackRange;
import io.davit.balancer.ServiceBalancer;
import io.davit.operator.runtime.controller.Controller;
import java.util.List;
import picocli.CommandLine.Option;

/** Where {@code davit up} answers for what a cluster offers to the outside. */
public final class BalancerFlag {

    private static final String NONE = "none";

    @Option(
            names = "--load-balancer-range",
            paramLabel = "CIDR",
            description = "Loopback addresses for Services of type LoadBalancer and for Ingresses; none leaves them"
                    + " without, and closes node ports (default: " + LoopbackRange.USUAL + ").")
    private String range = LoopbackRange.USUAL;

    public boolean isOff() {
        return range.equals(NONE);
    }

    public List<Controller> controllers() {
        if (isOff()) {
            return List.of();
        }
        try {
            LoopbackRange addresses = LoopbackRange.parse(range);
            return List.of(new ServiceBalancer(addresses), new IngressController(addresses));
        } catch (IllegalArgumentException e) {
            throw new Problem("--load-balancer-range " + e.getMessage(), e);
        }
    }
}
