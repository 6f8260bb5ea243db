package io.davit.etcd;

import io.davit.crds.etcd.EtcdConnection;
import io.davit.crds.etcd.EtcdRestore;
import io.davit.etcd.member.EtcdException;
import io.davit.etcd.member.MemberClient;
import io.davit.etcd.member.MemberInfo;
import io.davit.locations.command.DataMover;
import io.davit.operator.Waiting;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Replaces a lost member while the others keep running. The new member replicates its data from them, so no snapshot is
 * needed.
 *
 * <p>Each call performs the next step, which it derives from the cluster's member list.
 */
final class MemberReplacement {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    private final KubernetesClient client;
    private final DataMover dataMover;
    private final EtcdClientFactory clientFactory;

    MemberReplacement(KubernetesClient client, DataMover dataMover, EtcdClientFactory clientFactory) {
        this.client = client;
        this.dataMover = dataMover;
        this.clientFactory = clientFactory;
    }

    /**
     * @throws Waiting until the new member has caught up and been promoted to a voting member
     */
    String replace(EtcdRestore restore) throws IOException {
        EtcdConnection etcd = Objects.requireNonNull(restore.getSpec().etcd());
        EtcdRestore.Member desired = restore.getSpec().members().getFirst();
        try (MemberClient healthyMember =
                clientFactory.connectToFirstHealthyMember(restore.getMetadata().getNamespace(), etcd)) {
            List<MemberInfo> members = healthyMember.listMembers();
            Optional<MemberInfo> learner = members.stream()
                    .filter(member -> member.learner() && hasSamePeerUrls(member, desired))
                    .findFirst();
            if (learner.isPresent()) {
                return promote(healthyMember, learner.get(), desired);
            }
            Optional<MemberInfo> old = members.stream()
                    .filter(member -> member.name().equals(desired.name()))
                    .findFirst();
            if (old.isPresent() && isReachable(restore, old.get())) {
                return desired.name() + " is already a responding voting member";
            }
            // Keep the lost member until then, because it may come back.
            if (members.stream()
                    .anyMatch(member -> member.learner() && !member.name().equals(desired.name()))) {
                throw learnerAlreadyExistsException();
            }
            if (desired.claimName() == null) {
                old.ifPresent(healthyMember::removeMember);
            } else {
                try (MemberVolume volume = MemberVolume.open(client, dataMover, restore, desired)) {
                    // Only a retry of the step below may clear it again.
                    if (old.isPresent() || !volume.isRestored(0)) {
                        volume.rejectIfAlreadyRestored();
                    }
                    old.ifPresent(healthyMember::removeMember);
                    volume.clear();
                    volume.markRestored(0);
                }
            }
            throw healthyMember.addLearner(desired.peerURLs())
                    ? memberNotStartedException(desired)
                    : learnerAlreadyExistsException();
        } catch (EtcdException e) {
            throw SnapshotTask.translateException(e);
        }
    }

    private static boolean hasSamePeerUrls(MemberInfo member, EtcdRestore.Member desired) {
        return new HashSet<>(member.peerUrls()).equals(new HashSet<>(desired.peerURLs()));
    }

    private static String promote(MemberClient healthyMember, MemberInfo learner, EtcdRestore.Member desired) {
        if (!learner.isStarted()) {
            throw memberNotStartedException(desired);
        }
        if (!healthyMember.promoteLearner(learner)) {
            throw new Waiting("CatchingUp", desired.name() + " is catching up as a learner").retryAfter(POLL_INTERVAL);
        }
        return desired.name() + " has caught up and is a voting member";
    }

    private static Waiting learnerAlreadyExistsException() {
        return new Waiting(
                        "OtherLearner",
                        "etcd allows one learner at a time, and already has another: start that member, or remove it with "
                                + "etcdctl member remove")
                .retryAfter(POLL_INTERVAL);
    }

    private static Waiting memberNotStartedException(EtcdRestore.Member desired) {
        return new Waiting(
                        "NotStarted",
                        "start %s with an empty data directory and --initial-cluster-state=existing"
                                .formatted(desired.name()))
                .retryAfter(POLL_INTERVAL);
    }

    /**
     * Returns whether the member is alive after all. It is identified by its ID, because another member may have taken
     * its address.
     */
    private boolean isReachable(EtcdRestore restore, MemberInfo member) {
        EtcdConnection etcd = Objects.requireNonNull(restore.getSpec().etcd());
        List<MemberClient> memberClients = clientFactory.createMemberClients(
                restore.getMetadata().getNamespace(), new EtcdConnection(member.clientUrls(), etcd.secretRef()));
        try {
            return memberClients.stream().anyMatch(memberClient -> isSameMember(memberClient, member));
        } finally {
            memberClients.forEach(MemberClient::close);
        }
    }

    private static boolean isSameMember(MemberClient memberClient, MemberInfo member) {
        try {
            return memberClient.status().memberId() == member.id();
        } catch (EtcdException e) {
            return false;
        }
    }
}
