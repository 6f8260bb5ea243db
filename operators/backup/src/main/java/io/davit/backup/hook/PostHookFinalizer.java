package io.davit.backup.hook;

import io.davit.crds.backup.Backup;
import io.davit.locations.BackupException;
import io.davit.operator.Waiting;
import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Records on a Backup that one of its runs owes the post hooks. The finalizer outlives the BackupRun and the operator,
 * and keeps the hooks' definition from being deleted. It contains no command, so forging it bypasses no admission
 * policy.
 *
 * <p>It is also a lock: otherwise the post hooks of one run could undo the pre hooks of another.
 */
final class PostHookFinalizer {

    private static final String FINALIZER_PREFIX = "post-hooks.davit.io/";
    private static final Duration ACQUIRE_TIMEOUT = Duration.ofMinutes(10);
    private static final int HTTP_CONFLICT = 409;

    private final ClusterClient api;
    private final Backup backup;
    private final String finalizerName;

    PostHookFinalizer(ClusterClient api, Backup backup, String runUid) {
        this.api = api;
        this.backup = backup;
        this.finalizerName = FINALIZER_PREFIX + runUid;
    }

    /** Returns the UIDs of the BackupRuns that owe the post hooks. */
    static List<String> pendingRunUids(Backup backup) {
        return backup.getFinalizers().stream()
                .filter(each -> each.startsWith(FINALIZER_PREFIX))
                .map(each -> each.substring(FINALIZER_PREFIX.length()))
                .toList();
    }

    /** Adds the finalizer, once no other run has one. */
    void add(Consumer<String> progress) {
        long end = System.nanoTime() + ACQUIRE_TIMEOUT.toNanos();
        while (true) {
            Backup current = getLatestBackup()
                    .filter(each -> !each.isMarkedForDeletion())
                    .orElseThrow(() -> new Waiting("Missing", "the Backup was deleted before its hooks started"));
            if (current.hasFinalizer(finalizerName)
                    || (pendingRunUids(current).isEmpty()
                            && trySetFinalizers(
                                    current,
                                    Stream.concat(current.getFinalizers().stream(), Stream.of(finalizerName))))) {
                return;
            }
            if (System.nanoTime() > end) {
                throw new Waiting("HooksPending", "another run of the Backup has not run its post hooks yet");
            }
            if (!pendingRunUids(current).isEmpty()) {
                progress.accept("waiting for the post hooks of another run");
                sleepBeforeRetry();
            }
        }
    }

    void remove() {
        Optional<Backup> current;
        do {
            current = getLatestBackup().filter(each -> each.hasFinalizer(finalizerName));
        } while (current.isPresent()
                && !trySetFinalizers(
                        current.get(),
                        current.get().getFinalizers().stream().filter(each -> !each.equals(finalizerName))));
    }

    private Optional<Backup> getLatestBackup() {
        return api.get(
                        Backup.class,
                        backup.getMetadata().getNamespace(),
                        backup.getMetadata().getName())
                .filter(each ->
                        each.getMetadata().getUid().equals(backup.getMetadata().getUid()));
    }

    /** Returns false if the Backup has changed since it was read. */
    private boolean trySetFinalizers(Backup observed, Stream<String> finalizers) {
        try {
            api.send(
                    "PATCH",
                    "/apis/davit.io/v1/namespaces/%s/backups/%s"
                            .formatted(
                                    observed.getMetadata().getNamespace(),
                                    observed.getMetadata().getName()),
                    "application/merge-patch+json",
                    Map.of(
                            "metadata",
                            Map.of(
                                    "resourceVersion",
                                    observed.getMetadata().getResourceVersion(),
                                    "finalizers",
                                    finalizers.toList())));
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() != HTTP_CONFLICT) {
                throw e;
            }
            return false;
        }
    }

    private static void sleepBeforeRetry() {
        try {
            TimeUnit.SECONDS.sleep(1);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BackupException("Interrupted", "interrupted while waiting for the hooks of another run", e);
        }
    }
}
