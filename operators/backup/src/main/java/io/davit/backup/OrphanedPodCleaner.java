package io.davit.backup;

import io.davit.copies.FailureCause;
import io.davit.copies.command.ExecPods;
import io.davit.crds.backup.BackupRun;
import io.davit.crds.backup.Restore;
import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the pods of finished or deleted BackupRuns and Restores. The garbage collector cannot, because such a pod is
 * often in a different namespace from its resource. Safe to run on every replica at any time.
 */
public final class OrphanedPodCleaner implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(OrphanedPodCleaner.class);

    private final KubernetesClient client;
    private final ClusterClient api;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofVirtual().name("leftover-pods").factory());

    public OrphanedPodCleaner(KubernetesClient client, ClusterClient api) {
        this.client = client;
        this.api = api;
    }

    /** Starts deleting leftover pods every minute until closed. */
    public void start() {
        var _ = timer.scheduleWithFixedDelay(this::delete, 10, 60, TimeUnit.SECONDS);
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }

    void delete() {
        try {
            new ExecPods(client).allOwn().forEach(this::deleteIfLeftOver);
        } catch (RuntimeException e) {
            LOG.warn("Could not list leftover pods: {}", FailureCause.describe(e));
        }
    }

    private void deleteIfLeftOver(Pod pod) {
        try {
            if (ExecPods.requester(pod).filter(this::hasEnded).isPresent()) {
                client.resource(pod).withGracePeriod(0).delete();
                LOG.info("Deleted leftover {}", ExecPods.container(pod, null));
            }
        } catch (KubernetesClientException e) {
            LOG.warn("Could not delete leftover {}: {}", ExecPods.container(pod, null), FailureCause.describe(e));
        }
    }

    private boolean hasEnded(ExecPods.Requester requester) {
        return switch (requester.kind()) {
            case "BackupRun" ->
                api.get(BackupRun.class, requester.namespace(), requester.name())
                        .map(RunStatus::hasEnded)
                        .orElse(true);
            case "Restore" ->
                api.get(Restore.class, requester.namespace(), requester.name())
                        .map(RestoreTask::hasEnded)
                        .orElse(true);
            default -> false;
        };
    }
}
