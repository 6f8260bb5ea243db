package io.davit.app.up.flags;

import io.davit.app.cli.DurationFlag;
import io.davit.app.help.OptionGroup;
import io.davit.app.help.OptionGroup.Heading;
import io.davit.scheduler.autoscaler.ScaleDownDelays;
import picocli.CommandLine.Option;

/** The node group scale-down options, named after Cluster Autoscaler's flags. */
@OptionGroup(Heading.CONTROLLERS)
public final class ScaleDownFlags {

    @Option(
            names = "--scale-down-unneeded-time",
            paramLabel = "TIME",
            description = "How long a node in a node group must be unneeded before it is removed (default: 10m).")
    private String unneededTime = "10m";

    @Option(
            names = "--scale-down-delay-after-add",
            paramLabel = "TIME",
            description = "How long scale-down is paused after a scale-up (default: 10m).")
    private String delayAfterAdd = "10m";

    public ScaleDownDelays toScaleDownDelays() {
        return new ScaleDownDelays(
                DurationFlag.parse("--scale-down-unneeded-time", unneededTime),
                DurationFlag.parse("--scale-down-delay-after-add", delayAfterAdd));
    }
}
