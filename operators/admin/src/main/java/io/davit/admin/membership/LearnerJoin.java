package io.davit.admin.membership;

import io.davit.storage.UnavailableException;
import io.davit.storage.etcd.membership.Belonging;
import io.davit.storage.etcd.membership.Membership;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Adds a member to an etcd cluster as a learner, and promotes it once it has caught up. A failing learner therefore
 * cannot affect the quorum.
 *
 * <p>Every step is idempotent, so joining can resume after a crash.
 */
final class LearnerJoin {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(300);
    private static final Duration ADD_LEARNER_TIMEOUT = Duration.ofMinutes(2);

    private final Membership membership;
    private final URI peerUrl;
    private final Predicate<Belonging> isRunning;

    /**
     * @param membership the membership API of the voting members
     * @param peerUrl the new member's peer URL
     * @param isRunning tests whether a member is reachable
     */
    LearnerJoin(Membership membership, URI peerUrl, Predicate<Belonging> isRunning) {
        this.membership = membership;
        this.peerUrl = peerUrl;
        this.isRunning = isRunning;
    }

    /** Removes a lost member. */
    void removeLostMember(String name) {
        List<Belonging> all = membership.list();
        Belonging lost = all.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new ClusterException("--replace: the cluster has no member \"" + name
                        + "\" (members: " + joinMemberNames(all) + "); if it was already removed, omit --replace"));
        if (isRunning.test(lost)) {
            throw new ClusterException("--replace: " + name + " is running: stop it first, or omit --replace");
        }
        membership.remove(lost.id());
    }

    /** Returns why the new member cannot use its peer address, if there is a conflict. */
    Optional<String> findPeerConflict() {
        return findLocalMember().filter(Belonging::hasStarted).flatMap(before -> {
            if (isRunning.test(before)) {
                return Optional.of("the address " + peerUrl.getHost() + " belongs to " + before.name()
                        + ": specify this machine's address with --advertise-address");
            }
            return before.learner()
                    ? Optional.empty()
                    : Optional.of(peerUrl.getRawAuthority() + " is the address of " + before.name()
                            + ", which is unreachable: start it, or pass --replace " + before.name()
                            + " if it is lost");
        });
    }

    /**
     * Adds the new member as a learner, unless it was already added. An earlier learner at the same address is assumed
     * to have lost its data.
     */
    void addLearner(Consumer<String> reporter) {
        Optional<Belonging> before = findLocalMember();
        if (before.isPresent()) {
            if (!before.get().hasStarted()) {
                return;
            }
            membership.remove(before.get().id());
        }
        await(
                () -> membership.addLearner(peerUrl),
                ADD_LEARNER_TIMEOUT,
                () -> reporter.accept("Waiting for the cluster to accept a new member"),
                this::blockingReason);
    }

    /**
     * Explains why the member cannot be added: etcd accepts one learner at a time, and none while a voting member is
     * unreachable.
     */
    String blockingReason() {
        List<Belonging> all = membership.list();
        String learners = all.stream()
                .filter(Belonging::learner)
                .map(each -> each.hasStarted() ? each.name() : Long.toHexString(each.id()))
                .collect(Collectors.joining(" or "));
        if (!learners.isEmpty()) {
            return "another server has not finished joining: restart it, or remove it with ./davit member" + " remove "
                    + learners;
        }
        String unavailable = all.stream()
                .filter(each -> !isRunning.test(each))
                .map(Belonging::name)
                .collect(Collectors.joining(" and "));
        return unavailable.isEmpty()
                ? "the cluster cannot accept a new member right now: try again"
                : "no server can join while a member is unreachable: start " + unavailable
                        + ", or remove lost members with ./davit member remove";
    }

    /** Returns a unique member name based on the preferred one. */
    String uniqueName(String preferredName) {
        Set<String> used = membership.list().stream()
                .filter(each -> !each.peer().equals(peerUrl))
                .map(Belonging::name)
                .collect(Collectors.toSet());
        String name = preferredName;
        for (int number = 2; used.contains(name); number++) {
            name = preferredName + "-" + number;
        }
        return name;
    }

    /** Returns all members in the format of etcd's {@code --initial-cluster} flag. */
    String initialClusterFlagValue(String localName) {
        return membership.list().stream()
                .map(each -> (each.peer().equals(peerUrl) ? localName : nameOf(each)) + "=" + each.peer())
                .collect(Collectors.joining(","));
    }

    private static String nameOf(Belonging member) {
        return member.hasStarted() ? member.name() : "not-started-" + Long.toHexString(member.id());
    }

    /** Promotes the learner to a voting member as soon as it has caught up. */
    void promote(Runnable requireRunning, Consumer<String> reporter) {
        long id = findLocalMember()
                .orElseThrow(
                        () -> new ClusterException(
                                "this server was removed from its cluster before it finished joining: delete its data directory and join again"))
                .id();
        await(
                () -> {
                    requireRunning.run();
                    return membership.promote(id);
                },
                Duration.ofDays(1),
                () -> reporter.accept("Replicating data from the other servers"),
                () -> "the new member is not catching up with the others");
    }

    private Optional<Belonging> findLocalMember() {
        return membership.list().stream()
                .filter(each -> each.peer().equals(peerUrl))
                .findFirst();
    }

    private static void await(
            BooleanSupplier done, Duration timeout, Runnable onWait, Supplier<String> timeoutMessage) {
        long startTime = System.nanoTime();
        boolean reported = false;
        while (!isConditionMet(done)) {
            long waited = System.nanoTime() - startTime;
            if (waited > timeout.toNanos()) {
                throw new ClusterException(timeoutMessage.get());
            }
            if (!reported && waited > Duration.ofSeconds(3).toNanos()) {
                onWait.run();
                reported = true;
            }
            try {
                Thread.sleep(POLL_INTERVAL);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new ClusterException("interrupted", e);
            }
        }
    }

    /** etcd rejects membership changes for a few seconds after the previous one. */
    private static boolean isConditionMet(BooleanSupplier done) {
        try {
            return done.getAsBoolean();
        } catch (UnavailableException e) {
            return false;
        }
    }

    private static String joinMemberNames(List<Belonging> members) {
        return members.stream().map(LearnerJoin::nameOf).collect(Collectors.joining(", "));
    }
}
