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
 * Who belongs to an etcd cluster, and how that changes. More than half of those with a vote have to agree to each change.
 *
 * @see <a href="https://etcd.io/docs/v3.6/learning/design-learner/">etcd learner design</a>
 */
public final class Membership implements AutoCloseable {

    private final Members members;

    private Membership(Members members) {
        this.members = members;
    }

    /** @param options name members that have a vote: learners answer nothing of this */
    public static Membership of(EtcdOptions options) {
        return new Membership(options.connect());
    }

    /** @throws StoreException when nobody answers */
    public List<Belonging> list() {
        // with the patience for large answers: it is the first question of a process that has just started
        return members
                .readMany(ClusterGrpc.getMemberListMethod(), MemberListRequest.getDefaultInstance())
                .getMembersList()
                .stream()
                .map(Belonging::of)
                .toList();
    }

    /**
     * Whether the server that is asked only listens.
     *
     * @throws io.davit.storage.UnavailableException while it does not answer
     */
    public boolean isLearner() {
        return members.read(MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance())
                .getIsLearner();
    }

    /**
     * Lets another one listen, which may then start. It gets a vote when it is {@linkplain #promote promoted}.
     *
     * @param peer where the others will reach it
     * @return false while another learner is there: etcd takes one at a time
     */
    public boolean addLearner(URI peer) {
        return isDone(
                "too many learner members",
                () -> members.write(
                        ClusterGrpc.getMemberAddMethod(),
                        MemberAddRequest.newBuilder()
                                .addPeerURLs(peer.toString())
                                .setIsLearner(true)
                                .build()));
    }

    /** Gives a learner its vote; false while it does not have all yet that the others have. */
    public boolean promote(long id) {
        return isDone(
                "in sync with leader",
                () -> members.write(
                        ClusterGrpc.getMemberPromoteMethod(),
                        MemberPromoteRequest.newBuilder().setID(id).build()));
    }

    /** For good: it can't come back with the data that it has. */
    public void remove(long id) {
        members.write(
                ClusterGrpc.getMemberRemoveMethod(),
                MemberRemoveRequest.newBuilder().setID(id).build());
    }

    /** @param later what etcd says when the change has to wait */
    private static boolean isDone(String later, Runnable change) {
        try {
            change.run();
            return true;
        } catch (StoreException e) {
            if (String.valueOf(e.getMessage()).contains(later)) {
                return false;
            }
            throw e;
        }
    }

    @Override
    public void close() {
        members.close();
    }
}
