package io.davit.app.up.flags;

import io.davit.app.cli.TimeFlag;
import io.davit.scheduler.autoscaler.ScaleDownTimes;
import picocli.CommandLine.Option;

/** When groups of nodes shrink, with Cluster Autoscaler's flags. */
public final class ScalingFlags {

    @Option(
            names = "--scale-down-unneeded-time",
            paramLabel = "TIME",
            description = "How long a node of a group has to be idle before it is removed (default: 10m).")
    private String unneeded = "10m";

    @Option(
            names = "--scale-down-delay-after-add",
            paramLabel = "TIME",
            description = "How long none is removed after one was added (default: 10m).")
    private String delay = "10m";

    public ScaleDownTimes read() {
        return new ScaleDownTimes(
                TimeFlag.read("--scale-down-unneeded-time", unneeded),
                TimeFlag.read("--scale-down-delay-after-add", delay));
    }
}
