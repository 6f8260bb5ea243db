package io.davit.admin.membership;

import io.davit.model.internal.ExponentialBackoff;
import io.davit.model.internal.FileTrees;
import io.davit.pki.PkiException;
import io.davit.storage.StoreException;
import io.davit.storage.UnavailableException;
import io.davit.storage.etcd.EtcdOptions;
import io.davit.storage.etcd.membership.Membership;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running cluster member. Supervises the local etcd process: restarts it if it exits, and stops it on close. */
public final class ClusterMember implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterMember.class);

    private static final ExponentialBackoff BACKOFF =
            ExponentialBackoff.doubling(Duration.ofSeconds(1), Duration.ofSeconds(30));

    /** The renewal interval. Certificates are valid for a year, and etcd reloads them on each handshake. */
    private static final Duration CERTIFICATE_RENEWAL_INTERVAL = Duration.ofDays(30);

    private static final String REMOVED_MESSAGE =
            "this server was removed from its cluster: to rejoin, start with an empty data directory";

    private final MemberSettings settings;
    private final MemberDirectory directory;
    private final Consumer<String> progressReporter;
    private final CompletableFuture<StoreException> failure = new CompletableFuture<>();
    private final Thread supervisorThread = Thread.ofVirtual().name("etcd").unstarted(this::supervise);
    private final Thread renewalThread =
            Thread.ofVirtual().name("etcd-certificates").unstarted(this::renewCertificates);

    private volatile EtcdProcess process;
    private volatile boolean closed;

    private ClusterMember(MemberSettings settings, MemberDirectory directory, Consumer<String> progressReporter)
            throws IOException {
        this.settings = settings;
        this.directory = directory;
        this.progressReporter = progressReporter;
        this.process = startEtcd(prepareStartCommand());
    }

    /**
     * Starts the member in a data directory, initializing it if necessary. Returns once etcd is serving, which requires
     * a quorum.
     *
     * @param data the data directory, which no other process may use meanwhile
     * @param progressReporter receives progress messages for slow steps
     * @throws ClusterException if the member cannot start
     */
    public static ClusterMember start(MemberSettings settings, Path data, Consumer<String> progressReporter) {
        MemberDirectory directory = new MemberDirectory(data);
        if (!MemberDirectory.isMemberDirectory(data)) {
            MemberInitializer.initialize(settings, directory);
        }
        directory.generateCertificates(settings.hosts());
        ClusterMember member;
        try {
            member = new ClusterMember(settings, directory, progressReporter);
        } catch (IOException e) {
            throw new ClusterException("cannot start etcd: " + e.getMessage(), e);
        }
        try {
            member.awaitVotingMember();
            member.supervisorThread.start();
            member.renewalThread.start();
            return member;
        } catch (RuntimeException e) {
            member.close();
            throw e;
        }
    }

    /** Returns the etcd connection settings for the local API server. */
    public EtcdOptions etcdOptions() {
        return directory.localEtcdOptions();
    }

    /**
     * Returns whether this is a new cluster that still has to import the objects from the data directory's embedded
     * store.
     */
    public boolean isImportPending() {
        return directory.isImportPending();
    }

    /** Records that the import has finished. */
    public void finishImport() {
        directory.finishImport();
    }

    /** Registers a callback for when the running member fails permanently. */
    public void onFailure(Consumer<StoreException> callback) {
        var _ = failure.thenAccept(callback);
    }

    private EtcdCommandLine commandLine() {
        return new EtcdCommandLine(
                settings.etcdExecutable(), directory.readMemberFile(), settings.bindAddress(), directory);
    }

    private List<String> prepareStartCommand() throws IOException {
        if (directory.isImportPending()) {
            EtcdProcess.stopOrphan(commandLine().dataDirFlag(), directory.etcdDirectory());
            deletePartialImport(commandLine().dataDirectory());
        }
        if (Files.exists(commandLine().dataDirectory().resolve("member"))) {
            return settings.forceNewCluster()
                    ? commandLine().forceNewClusterCommand()
                    : commandLine().restartCommand();
        }
        MemberFile member = directory.readMemberFile();
        if (!member.hasJoined()) {
            return commandLine().bootstrapCommand(UUID.randomUUID().toString());
        }
        try (Membership others = Membership.of(directory.etcdOptions(member.otherMemberUrls()))) {
            LearnerJoin learnerJoin = new LearnerJoin(others, member.peerUrl(), directory::isReachable);
            if (!settings.replacedMember().isEmpty()) {
                learnerJoin.removeLostMember(settings.replacedMember());
            }
            Optional<String> conflict = learnerJoin.findPeerConflict();
            if (conflict.isPresent()) {
                MemberFile.delete(directory.etcdDirectory()); // the next start chooses another address
                throw new ClusterException(conflict.get());
            }
            learnerJoin.addLearner(progressReporter);
            String name = learnerJoin.uniqueName(member.name());
            member.withName(name).write(directory.etcdDirectory());
            return commandLine().joinCommand(learnerJoin.initialClusterFlagValue(name));
        }
    }

    /** Deletes the data left by an unfinished import. */
    private static void deletePartialImport(Path data) throws IOException {
        if (Files.exists(data)) {
            FileTrees.delete(data);
        }
    }

    private EtcdProcess startEtcd(List<String> command) throws IOException {
        return EtcdProcess.start(command, commandLine().dataDirFlag(), directory.etcdDirectory());
    }

    private void awaitVotingMember() {
        try (Membership local = Membership.of(etcdOptions())) {
            if (!awaitEtcdAndCheckIfLearner(local)) {
                return;
            }
        }
        try (Membership others =
                Membership.of(directory.etcdOptions(directory.readMemberFile().otherMemberUrls()))) {
            new LearnerJoin(others, directory.readMemberFile().peerUrl(), directory::isReachable)
                    .promote(this::requireRunning, progressReporter);
        }
    }

    /** Waits until etcd responds, and returns whether this member is still a learner. */
    private boolean awaitEtcdAndCheckIfLearner(Membership local) {
        boolean reported = false;
        while (true) {
            requireRunning();
            try {
                return local.isLearner();
            } catch (UnavailableException e) {
                if (!reported) {
                    progressReporter.accept(
                            "Waiting for etcd quorum: more than half of the cluster's servers must be running");
                    reported = true;
                }
            }
        }
    }

    private void requireRunning() {
        if (!process.isAlive()) {
            EtcdLog log = process.log();
            throw new ClusterException(
                    log.showsMemberRemoved()
                            ? REMOVED_MESSAGE
                            : "etcd exited: " + log.exitReason() + " (see " + log.file() + ")");
        }
    }

    private void supervise() {
        Duration delay = BACKOFF.initial();
        try {
            while (true) {
                long startTime = System.nanoTime();
                process.awaitExit();
                if (closed) {
                    return;
                }
                if (process.log().showsMemberRemoved()) {
                    failure.complete(new StoreException(REMOVED_MESSAGE));
                    return;
                }
                boolean ranPastMaxBackoff =
                        System.nanoTime() - startTime > BACKOFF.max().toNanos();
                delay = ranPastMaxBackoff ? BACKOFF.initial() : BACKOFF.next(delay);
                LOG.warn(
                        "etcd exited; restarting it in {} s: {}",
                        delay.toSeconds(),
                        process.log().exitReason());
                Thread.sleep(delay);
                restart();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void restart() {
        if (closed) {
            return;
        }
        try {
            process = startEtcd(commandLine().restartCommand());
        } catch (IOException e) {
            LOG.warn("etcd cannot be started: {}", e.getMessage());
        }
    }

    private void renewCertificates() {
        try {
            while (true) {
                Thread.sleep(CERTIFICATE_RENEWAL_INTERVAL);
                directory.generateCertificates(settings.hosts());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (PkiException e) {
            LOG.warn("cannot renew the etcd certificates; will retry at the next start: {}", e.getMessage());
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        supervisorThread.interrupt();
        renewalThread.interrupt();
        process.close();
    }
}
