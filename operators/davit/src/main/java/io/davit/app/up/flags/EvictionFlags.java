package io.davit.app.up.flags;

import io.davit.controllers.nodes.EvictionRates;
import io.davit.controllers.nodes.NodeLife;
import io.davit.controllers.nodes.PodGarbage;
import io.davit.operator.runtime.controller.Controller;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** When pods of failed nodes, and pods that have ended, are deleted, with kube-controller-manager's flags. */
public final class EvictionFlags {

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--node-eviction-rate",
            paramLabel = "NUMBER",
            description = "How many failed nodes a second lose their pods in a zone (default: 0.1).")
    private double usual = EvictionRates.USUAL.usual();

    @Option(
            names = "--secondary-node-eviction-rate",
            paramLabel = "NUMBER",
            description = "The same while much of a zone fails; in small zones pods then stay (default: 0.01).")
    private double secondary = EvictionRates.USUAL.secondary();

    @Option(
            names = "--unhealthy-zone-threshold",
            paramLabel = "SHARE",
            description = "From which share of failed nodes on, and at least 3, much of a zone fails (default: 0.55).")
    private double unhealthy = EvictionRates.USUAL.unhealthy();

    @Option(
            names = "--large-cluster-size-threshold",
            paramLabel = "NUMBER",
            description = "Up to how many nodes a zone is small (default: 50).")
    private int large = EvictionRates.USUAL.large();

    @Option(
            names = "--terminated-pod-gc-threshold",
            paramLabel = "NUMBER",
            description = "How many pods that have ended may stay; 0 for any number (default: 12500).")
    private int ended = PodGarbage.USUAL_THRESHOLD;

    public List<Controller> in(List<Controller> controllers) {
        check("--node-eviction-rate", usual >= 0 && Double.isFinite(usual), "a number from 0 on", usual);
        check(
                "--secondary-node-eviction-rate",
                secondary >= 0 && Double.isFinite(secondary),
                "a number from 0 on",
                secondary);
        check("--unhealthy-zone-threshold", unhealthy >= 0 && unhealthy <= 1, "between 0 and 1", unhealthy);
        check("--large-cluster-size-threshold", large >= 0, "a number from 0 on", large);
        EvictionRates rates = new EvictionRates(usual, secondary, unhealthy, large);
        return controllers.stream()
                .map(each -> switch (each) {
                    case NodeLife _ -> new NodeLife(rates);
                    case PodGarbage _ -> new PodGarbage(ended);
                    default -> each;
                })
                .toList();
    }

    private void check(String option, boolean valid, String wanted, Number given) {
        if (!valid) {
            throw new ParameterException(spec.commandLine(), option + " must be " + wanted + ", not " + given);
        }
    }
}
