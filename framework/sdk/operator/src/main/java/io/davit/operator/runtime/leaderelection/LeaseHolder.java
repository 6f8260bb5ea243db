package io.davit.operator.runtime.leaderelection;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;

/** The party for which a {@link LeaderElection} acquires its Lease: a single replica, or a group whose members all renew it. */
public interface LeaseHolder {

    /** Returns the Lease's {@code holderIdentity}. */
    String identity();

    /** Returns whether the Lease, as read from the API server, belongs to this holder. */
    default boolean holds(Lease lease) {
        return lease.getSpec() != null && identity().equals(lease.getSpec().getHolderIdentity());
    }

    /**
     * Adds this replica's state to a Lease that is about to be written.
     *
     * @param renewal false if the Lease is being created, or taken over from another holder
     * @return false to end this replica's term instead of writing the Lease
     */
    default boolean addReplicaState(Lease lease, boolean renewal) {
        return true;
    }

    /** Called when the API server has accepted the amended Lease. */
    default void onLeaseWritten() {}

    /** Removes this replica's state from the Lease on shutdown, and returns whether the Lease is then vacant. */
    default boolean removeReplicaState(Lease lease) {
        return true;
    }

    /** Describes the start of this replica's term for the log. */
    default String startedLeadingMessage() {
        return identity() + " became the leader";
    }

    /** Describes the end of this replica's term for the log. */
    default String stoppedLeadingMessage() {
        return identity() + " is no longer the leader";
    }
}
