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
    private double evictionRate = EvictionRates.DEFAULT.primaryRate();

    @Option(
            names = "--secondary-node-eviction-rate",
            paramLabel = "NUMBER",
            description =
                    "The eviction rate while a zone is unhealthy; small zones stop evicting instead (default: 0.01).")
    private double secondaryEvictionRate = EvictionRates.DEFAULT.secondaryRate();

    @Option(
            names = "--unhealthy-zone-threshold",
            paramLabel = "SHARE",
            description = "The fraction of failed nodes (at least 3) at which a zone is unhealthy (default: 0.55).")
    private double unhealthyZoneThreshold = EvictionRates.DEFAULT.unhealthyZoneThreshold();

    @Option(
            names = "--large-cluster-size-threshold",
            paramLabel = "NUMBER",
            description = "The node count up to which a zone is considered small (default: 50).")
    private int largeClusterSizeThreshold = EvictionRates.DEFAULT.largeClusterThreshold();

    @Option(
            names = "--terminated-pod-gc-threshold",
            paramLabel = "NUMBER",
            description =
                    "The number of terminated pods to keep before garbage collection; 0 keeps all (default: 12500).")
    private int terminatedPodThreshold = PodGcController.DEFAULT_TERMINATED_POD_THRESHOLD;

    public List<Controller> applyTo(List<Controller> controllers) {
        validateOption(
                "--node-eviction-rate",
                evictionRate >= 0 && Double.isFinite(evictionRate),
                "a non-negative number",
                evictionRate);
        validateOption(
                "--secondary-node-eviction-rate",
                secondaryEvictionRate >= 0 && Double.isFinite(secondaryEvictionRate),
                "a non-negative number",
                secondaryEvictionRate);
        validateOption(
                "--unhealthy-zone-threshold",
                unhealthyZoneThreshold >= 0 && unhealthyZoneThreshold <= 1,
                "between 0 and 1",
                unhealthyZoneThreshold);
        validateOption(
                "--large-cluster-size-threshold",
                largeClusterSizeThreshold >= 0,
                "a non-negative number",
                largeClusterSizeThreshold);
        EvictionRates rates = new EvictionRates(
                evictionRate, secondaryEvictionRate, unhealthyZoneThreshold, largeClusterSizeThreshold);
        return controllers.stream()
                .map(each -> switch (each) {
                    case NodeLifecycleController _ -> new NodeLifecycleController(rates);
                    case PodGcController _ -> new PodGcController(terminatedPodThreshold);
                    default -> each;
                })
                .toList();
    }

    private void validateOption(String option, boolean valid, String requirement, Number number) {
        if (!valid) {
            throw new ParameterException(spec.commandLine(), option + " must be " + requirement + ", not " + number);
        }
    }
}
