package io.davit.app.up.flags;

import io.davit.app.help.OptionGroup;
import io.davit.app.help.OptionGroup.Heading;
import io.davit.controllers.nodes.EvictionRates;
import io.davit.controllers.nodes.NodeLifecycleController;
import io.davit.controllers.nodes.PodGcController;
import io.davit.operator.controller.Controller;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options for node eviction and terminated pod garbage collection, named after kube-controller-manager's flags. */
@OptionGroup(Heading.CONTROLLERS)
public final class EvictionFlags {

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--node-eviction-rate",
            paramLabel = "NUMBER",
            description = "Failed nodes per second whose pods are evicted, per zone (default: 0.1).")
    private double primary = EvictionRates.DEFAULT.primary();

    @Option(
            names = "--secondary-node-eviction-rate",
            paramLabel = "NUMBER",
            description =
                    "The eviction rate while a zone is unhealthy; small zones stop evicting instead (default: 0.01).")
    private double secondary = EvictionRates.DEFAULT.secondary();

    @Option(
            names = "--unhealthy-zone-threshold",
            paramLabel = "SHARE",
            description = "The fraction of failed nodes (at least 3) at which a zone is unhealthy (default: 0.55).")
    private double unhealthy = EvictionRates.DEFAULT.unhealthy();

    @Option(
            names = "--large-cluster-size-threshold",
            paramLabel = "NUMBER",
            description = "The node count up to which a zone is considered small (default: 50).")
    private int large = EvictionRates.DEFAULT.large();

    @Option(
            names = "--terminated-pod-gc-threshold",
            paramLabel = "NUMBER",
            description =
                    "The number of terminated pods to keep before garbage collection; 0 keeps all (default: 12500).")
    private int terminatedPodThreshold = PodGcController.DEFAULT_THRESHOLD;

    public List<Controller> in(List<Controller> controllers) {
        check("--node-eviction-rate", primary >= 0 && Double.isFinite(primary), "a non-negative number", primary);
        check(
                "--secondary-node-eviction-rate",
                secondary >= 0 && Double.isFinite(secondary),
                "a non-negative number",
                secondary);
        check("--unhealthy-zone-threshold", unhealthy >= 0 && unhealthy <= 1, "between 0 and 1", unhealthy);
        check("--large-cluster-size-threshold", large >= 0, "a non-negative number", large);
        EvictionRates rates = new EvictionRates(primary, secondary, unhealthy, large);
        return controllers.stream()
                .map(each -> switch (each) {
                    case NodeLifecycleController _ -> new NodeLifecycleController(rates);
                    case PodGcController _ -> new PodGcController(terminatedPodThreshold);
                    default -> each;
                })
                .toList();
    }

    private void check(String option, boolean valid, String desired, Number number) {
        if (!valid) {
            throw new ParameterException(spec.commandLine(), option + " must be " + desired + ", not " + number);
        }
    }
}
