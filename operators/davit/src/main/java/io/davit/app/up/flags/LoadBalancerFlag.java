package io.davit.app.up.flags;

import io.davit.app.cli.CommandException;
import io.davit.app.help.OptionGroup;
import io.davit.app.help.OptionGroup.Heading;
import io.davit.loadbalancer.IngressController;
import io.davit.loadbalancer.LoadBalancerController;
import io.davit.loadbalancer.LoopbackRange;
import io.davit.operator.controller.Controller;
import java.util.List;
import picocli.CommandLine.Option;

/** The {@code davit up} option for the addresses of LoadBalancer Services and Ingresses. */
@OptionGroup(Heading.NODES)
public final class LoadBalancerFlag {

    private static final String DISABLED_KEYWORD = "none";

    @Option(
            names = "--load-balancer-range",
            paramLabel = "CIDR",
            description = "The loopback address range for LoadBalancer Services and Ingresses; none assigns no"
                    + " addresses and disables node ports (default: " + LoopbackRange.DEFAULT_CIDR + ").")
    private String range = LoopbackRange.DEFAULT_CIDR;

    public boolean isDisabled() {
        return range.equals(DISABLED_KEYWORD);
    }

    public List<Controller> createControllers() {
        if (isDisabled()) {
            return List.of();
        }
        try {
            LoopbackRange addresses = LoopbackRange.parse(range);
            return List.of(new LoadBalancerController(addresses), new IngressController(addresses));
        } catch (IllegalArgumentException e) {
            throw new CommandException("--load-balancer-range " + e.getMessage(), e);
        }
    }
}
