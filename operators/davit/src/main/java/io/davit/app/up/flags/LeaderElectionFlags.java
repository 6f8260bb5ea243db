package io.davit.app.up.flags;

import io.davit.app.cli.CommandException;
import io.davit.app.cli.DurationFlag;
import io.davit.app.help.OptionGroup;
import io.davit.app.help.OptionGroup.Heading;
import io.davit.assembly.LeaderLeases;
import io.davit.operator.runtime.leaderelection.LeaseTimes;
import picocli.CommandLine.Option;

/** The leader election options, with kube-controller-manager's flag names and defaults. */
@OptionGroup(Heading.HIGH_AVAILABILITY)
final class LeaderElectionFlags {

    @Option(
            names = "--leader-elect",
            arity = "0..1",
            paramLabel = "BOOL",
            fallbackValue = "true",
            description =
                    "Elects one of the servers that share an etcd to run the controllers; with false, this server always runs them (default: true).")
    private boolean leaderElect = true;

    @Option(
            names = "--leader-elect-lease-duration",
            paramLabel = "TIME",
            description = "How long candidates wait after the last Lease renewal before taking over (default: 15s).")
    private String leaseDuration = "15s";

    @Option(
            names = "--leader-elect-renew-deadline",
            paramLabel = "TIME",
            description = "How long the leader tries to renew its Lease before it stops leading (default: 10s).")
    private String renewDeadline = "10s";

    @Option(
            names = "--leader-elect-retry-period",
            paramLabel = "TIME",
            description = "The interval between attempts to acquire or renew the Lease (default: 2s).")
    private String retryPeriod = "2s";

    /**
     * @throws CommandException if the durations are inconsistent
     */
    LeaseTimes parseLeaseTimes() {
        LeaseTimes times;
        try {
            times = new LeaseTimes(
                    DurationFlag.parsePositive("--leader-elect-lease-duration", leaseDuration),
                    DurationFlag.parsePositive("--leader-elect-renew-deadline", renewDeadline),
                    DurationFlag.parsePositive("--leader-elect-retry-period", retryPeriod));
        } catch (IllegalArgumentException e) {
            throw new CommandException(
                    "--leader-elect-retry-period must be less than --leader-elect-renew-deadline, which must be less"
                            + " than --leader-elect-lease-duration, not " + retryPeriod + ", " + renewDeadline + " and "
                            + leaseDuration,
                    e);
        }
        if (times.leaseDuration().toSeconds() < 1) {
            throw new CommandException("--leader-elect-lease-duration must be 1s or more, not " + leaseDuration);
        }
        return times;
    }

    LeaderLeases toLeaderLeases(LeaseTimes times) {
        return leaderElect ? LeaderLeases.enabled(times) : LeaderLeases.DISABLED;
    }
}
