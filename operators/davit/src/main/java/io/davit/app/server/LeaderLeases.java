package io.davit.app.server;

import io.davit.operator.runtime.cluster.Settings;
import io.davit.operator.runtime.lead.LeaseTimes;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** By which one of several processes on the same store acts, and the others wait. */
public final class LeaderLeases {

    private static final String NAMESPACE = "kube-system";

    /** For a process that asks nobody: it always leads. */
    public static final LeaderLeases ALONE = new LeaderLeases("", null);

    private final String identity;
    private final @Nullable LeaseTimes times;

    private LeaderLeases(String identity, @Nullable LeaseTimes times) {
        this.identity = identity;
        this.times = times;
    }

    /** For one of several processes. */
    public static LeaderLeases among(LeaseTimes times) {
        return new LeaderLeases(host() + "_" + UUID.randomUUID(), times);
    }

    /** As kube-controller-manager calls itself. */
    private static String host() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return "davit";
        }
    }

    /** Empty for a process that is alone: it always leads. */
    Optional<Settings.Lease> named(String name) {
        return Optional.ofNullable(times).map(given -> new Settings.Lease(NAMESPACE, name, identity, given));
    }
}
