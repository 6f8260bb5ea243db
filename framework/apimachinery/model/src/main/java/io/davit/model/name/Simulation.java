package io.davit.model.name;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Identifies simulated nodes and their pods. No process listens at their addresses, so nothing may connect to them. */
public final class Simulation {

    /** The prefix of a simulated node's container runtime version, and of its container IDs. */
    public static final String SCHEME = "simulated://";

    /** The addresses of simulated nodes and pods: the benchmarking block of RFC 2544, which some VPNs also use. */
    public static final Cidr ADDRESSES = Objects.requireNonNull(Cidr.strict("198.18.0.0/15"));

    /** The remedy that messages about simulated pods end with. */
    public static final String USE_REAL_NODES = "run real containers with ./davit up --runtime containerd";

    private Simulation() {}

    /** Returns whether a container runtime version or a container ID is that of a simulated node. */
    public static boolean isSimulated(@Nullable String id) {
        return id != null && id.startsWith(SCHEME);
    }
}
