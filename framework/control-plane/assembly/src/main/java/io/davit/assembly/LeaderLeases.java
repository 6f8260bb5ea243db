package io.davit.assembly;

import io.davit.operator.runtime.cluster.Settings;
import io.davit.operator.runtime.leaderelection.LeaseTimes;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The leader election settings for processes that share a store. */
public final class LeaderLeases {

    private static final String LEASE_NAMESPACE = "kube-system";

    /** No leader election: the process always leads. */
    public static final LeaderLeases DISABLED = new LeaderLeases("", null);

    private final String holderIdentity;
    private final @Nullable LeaseTimes times;

    private LeaderLeases(String holderIdentity, @Nullable LeaseTimes times) {
        this.holderIdentity = holderIdentity;
        this.times = times;
    }

    /** Enables leader election with the given timings. */
    public static LeaderLeases enabled(LeaseTimes times) {
        return new LeaderLeases(localHostName() + "_" + UUID.randomUUID(), times);
    }

    /** Returns the host name for the holder identity, as kube-controller-manager does. */
    private static String localHostName() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return "davit";
        }
    }

    /** Returns the settings for the named Lease, or empty if leader election is disabled. */
    public Optional<Settings.Lease> leaseSettings(String name) {
        return Optional.ofNullable(times)
                .map(times -> new Settings.Lease(LEASE_NAMESPACE, name, holderIdentity, times));
    }
}
