package io.davit.app.up.flags;

import io.davit.app.cli.Problem;
import io.davit.app.cli.TimeFlag;
import io.davit.app.server.LeaderLeases;
import io.davit.operator.runtime.lead.LeaseTimes;
import picocli.CommandLine.Option;

/** Which of several servers on one etcd runs the controllers. The flags and their defaults are kube-controller-manager's. */
final class LeaderFlags {

    @Option(
            names = "--leader-elect",
            arity = "0..1",
            paramLabel = "BOOL",
            fallbackValue = "true",
            description = "Whether one of several servers on the same etcd is elected to run the controllers, and the"
                    + " others wait; false lets this one always run them (default: true).")
    private boolean elect = true;

    @Option(
            names = "--leader-elect-lease-duration",
            paramLabel = "TIME",
            description = "How long the others wait for a leader that no longer renews its Lease (default: 15s).")
    private String lease = "15s";

    @Option(
            names = "--leader-elect-renew-deadline",
            paramLabel = "TIME",
            description = "How long a leader acts that cannot renew its Lease (default: 10s).")
    private String deadline = "10s";

    @Option(
            names = "--leader-elect-retry-period",
            paramLabel = "TIME",
            description = "The pause between two tries to get or renew the Lease (default: 2s).")
    private String retry = "2s";

    /** @throws Problem when they do not go together */
    LeaseTimes times() {
        LeaseTimes times;
        try {
            times = new LeaseTimes(
                    TimeFlag.positive("--leader-elect-lease-duration", lease),
                    TimeFlag.positive("--leader-elect-renew-deadline", deadline),
                    TimeFlag.positive("--leader-elect-retry-period", retry));
        } catch (IllegalArgumentException e) {
            throw new Problem(
                    "--leader-elect-retry-period must be less than --leader-elect-renew-deadline, and that less"
                            + " than --leader-elect-lease-duration, not " + retry + ", " + deadline + " and " + lease,
                    e);
        }
        if (times.lease().toSeconds() < 1) {
            throw new Problem("--leader-elect-lease-duration must be 1s or more, not " + lease);
        }
        return times;
    }

    LeaderLeases leases(LeaseTimes times) {
        return elect ? LeaderLeases.among(times) : LeaderLeases.ALONE;
    }
}
