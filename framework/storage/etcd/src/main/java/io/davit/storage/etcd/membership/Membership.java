package io.davit.storage.etcd.membership;

import io.davit.storage.StoreException;
import io.davit.storage.etcd.EtcdOptions;
import io.davit.storage.etcd.connection.Members;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.MemberAddRequest;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.MemberPromoteRequest;
import io.etcd.jetcd.api.MemberRemoveRequest;
import io.etcd.jetcd.api.StatusRequest;
import java.net.URI;
import java.util.List;

/**
 * Lists and changes the members of an etcd cluster. Every change needs a quorum of the voting members.
 *
 * @see <a href="https://etcd.io/docs/v3.6/learning/design-learner/">etcd learner design</a>
 */
public final class Membership implements AutoCloseable {

    private final Members etcdClient;

    private Membership(Members etcdClient) {
        this.etcdClient = etcdClient;
    }

    /**
     * @param options must name voting members, because learners do not serve membership requests
     */
    public static Membership of(EtcdOptions options) {
        return new Membership(options.connect());
    }

    /**
     * @throws StoreException if no member responds
     */
    public List<Belonging> list() {
        // Uses the longer timeout, because this is the first request of a process that has just started.
        return etcdClient
                .readMany(ClusterGrpc.getMemberListMethod(), MemberListRequest.getDefaultInstance())
                .getMembersList()
                .stream()
                .map(Belonging::of)
                .toList();
    }

    /**
     * Returns whether the connected member is a learner.
     *
     * @throws io.davit.storage.UnavailableException if it does not respond
     */
    public boolean isLearner() {
        return etcdClient
                .read(MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance())
                .getIsLearner();
    }

    /**
     * Adds a learner, which can then be started. It votes once it is {@linkplain #promote promoted}.
     *
     * @param peer the learner's peer URL
     * @return false if the cluster already has a learner, since etcd allows only one
     */
    public boolean addLearner(URI peer) {
        return tryChangeMembership(
                "too many learner members",
                () -> etcdClient.write(
                        ClusterGrpc.getMemberAddMethod(),
                        MemberAddRequest.newBuilder()
                                .addPeerURLs(peer.toString())
                                .setIsLearner(true)
                                .build()));
    }

    /** Promotes a learner to a voting member; returns false if it has not caught up yet. */
    public boolean promote(long id) {
        return tryChangeMembership(
                "in sync with leader",
                () -> etcdClient.write(
                        ClusterGrpc.getMemberPromoteMethod(),
                        MemberPromoteRequest.newBuilder().setID(id).build()));
    }

    /** Removes a member permanently. It cannot rejoin with its existing data. */
    public void remove(long id) {
        etcdClient.write(
                ClusterGrpc.getMemberRemoveMethod(),
                MemberRemoveRequest.newBuilder().setID(id).build());
    }

    /**
     * @param retriableMessage the part of etcd's error message that means the change must be retried later
     */
    private static boolean tryChangeMembership(String retriableMessage, Runnable change) {
        try {
            change.run();
            return true;
        } catch (StoreException e) {
            if (String.valueOf(e.getMessage()).contains(retriableMessage)) {
                return false;
            }
            throw e;
        }
    }

    @Override
    public void close() {
        etcdClient.close();
    }
}
