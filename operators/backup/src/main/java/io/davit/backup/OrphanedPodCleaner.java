package io.davit.backup;

import io.davit.backup.capture.UncommittedSnapshots;
import io.davit.backup.drill.ScratchNamespace;
import io.davit.backup.hook.BackupHooks;
import io.davit.crds.backup.BackupRun;
import io.davit.crds.backup.Restore;
import io.davit.locations.FailureCause;
import io.davit.locations.command.ExecPods;
import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Cleans up after finished or deleted BackupRuns and Restores: runs their pending post hooks, and deletes their pods,
 * clones and temporary snapshots. The garbage collector cannot, because those are often in a different namespace from
 * their resource. Safe to run on every replica at any time.
 */
public final class OrphanedPodCleaner implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(OrphanedPodCleaner.class);

    private final KubernetesClient client;
    private final ClusterClient api;
    private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor(
            Thread.ofVirtual().name("leftover-pods").factory());

    public OrphanedPodCleaner(KubernetesClient client, ClusterClient api) {
        this.client = client;
        this.api = api;
    }

    /** Starts cleaning up every minute until closed. */
    public void start() {
        var _ = scheduler.scheduleWithFixedDelay(this::cleanUp, 10, 60, TimeUnit.SECONDS);
    }

    @Override
    public void close() {
        scheduler.shutdownNow();
    }

    void cleanUp() {
        runAndLogFailure(
                "pending hooks",
                () -> new BackupHooks(client, api).runAbandonedPostHooks(run -> !RunStatus.isFinished(run)));
        runAndLogFailure(
                "leftover pods", () -> new ExecPods(client).listHelperPods().forEach(this::deleteIfOrphaned));
        runAndLogFailure(
                "leftover drills", () -> ScratchNamespace.cleanUpAbandoned(client, api, RestoreTask::isFinished));
        runAndLogFailure(
                "leftover snapshots",
                () -> UncommittedSnapshots.deleteSnapshotsOfFinishedRuns(
                        api, (namespace, name) -> isFinished(new ExecPods.Requester("BackupRun", namespace, name))));
    }

    private static void runAndLogFailure(String description, Runnable work) {
        try {
            work.run();
        } catch (RuntimeException e) {
            LOG.warn("Could not list {}: {}", description, FailureCause.describe(e));
        }
    }

    private void deleteIfOrphaned(Pod pod) {
        try {
            if (ExecPods.findRequester(pod).filter(this::isFinished).isPresent()) {
                client.resource(pod).withGracePeriod(0).delete();
                LOG.info("Deleted leftover {}", ExecPods.resolveContainer(pod, null));
            }
        } catch (RuntimeException e) {
            LOG.warn(
                    "Could not delete leftover {}: {}", ExecPods.resolveContainer(pod, null), FailureCause.describe(e));
        }
    }

    private boolean isFinished(ExecPods.Requester requester) {
        return switch (requester.kind()) {
            case "BackupRun" ->
                api.get(BackupRun.class, requester.namespace(), requester.name())
                        .map(RunStatus::isFinished)
                        .orElse(true);
            case "Restore" ->
                api.get(Restore.class, requester.namespace(), requester.name())
                        .map(RestoreTask::isFinished)
                        .orElse(true);
            default -> false;
        };
    }
}
