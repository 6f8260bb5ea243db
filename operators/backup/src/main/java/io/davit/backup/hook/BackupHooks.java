package io.davit.backup.hook;

import io.davit.crds.backup.Backup;
import io.davit.crds.backup.BackupRun;
import io.davit.crds.backup.Hook;
import io.davit.locations.AccessChecker;
import io.davit.locations.FailureCause;
import io.davit.operator.Resources;
import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the hooks of a Backup. Once the pre hooks may have started, each post hook runs at least once in each of its
 * pods, whatever happens to the run or the operator.
 *
 * <p>Hooks come only from the Backup's spec, for which the admission policy has checked the author's permissions.
 */
public final class BackupHooks {

    private static final Logger LOG = LoggerFactory.getLogger(BackupHooks.class);

    private record FailedHook(Hook hook, HookRunner.Failure cause) {}

    private final KubernetesClient client;
    private final ClusterClient api;
    private final HookRunner runner;

    public BackupHooks(KubernetesClient client, ClusterClient api) {
        this.client = client;
        this.api = api;
        this.runner = new HookRunner(client);
    }

    /**
     * Runs the pre hooks, the work and the post hooks.
     *
     * @param warnings receives the failures of hooks whose policy is to continue
     */
    public void runWithHooks(
            Backup backup, String runUid, Consumer<String> progress, Consumer<String> warnings, Runnable work) {
        String backupNamespace = backup.getMetadata().getNamespace();
        List<Hook> pre = hooksForPhase(backup, Backup.Hooks::pre);
        List<Hook> post = hooksForPhase(backup, Backup.Hooks::post);
        Stream.concat(pre.stream(), post.stream())
                .map(hook -> hook.namespaceOr(backupNamespace))
                .distinct()
                .forEach(new AccessChecker(client)::requireExecPermission);
        if (!post.isEmpty()) {
            new PostHookFinalizer(api, backup, runUid).add(progress);
        }
        try {
            for (Hook hook : pre) {
                progress.accept("running pre hook " + hook.name());
                runner.runInAllPods(hook, backupNamespace).forEach(warnings);
            }
            work.run();
        } catch (RuntimeException e) {
            if (!post.isEmpty()) {
                runPostHooksAndLogFailures(backup, runUid);
            }
            throw e;
        }
        if (!post.isEmpty()) {
            progress.accept("running post hooks");
            runPostHooksUninterruptibly(backup, runUid)
                    .forEach(failed -> warnings.accept(HookRunner.applyErrorPolicy(failed.hook(), failed.cause())));
        }
    }

    /** Runs the post hooks if an earlier attempt of the run still owes them. Failures are only logged. */
    public void runPendingPostHooks(Backup backup, String runUid) {
        if (PostHookFinalizer.pendingRunUids(backup).contains(runUid)) {
            LOG.info("Running the pending post hooks of {}", Resources.describe(backup));
            runPostHooksAndLogFailures(backup, runUid);
        }
    }

    /** Runs the post hooks that are owed by runs that have ended or were deleted. */
    public void runAbandonedPostHooks(Predicate<BackupRun> isInProgress) {
        List<Backup> pending;
        try {
            pending = api.list(Backup.class, null)
                    .filter(backup -> !PostHookFinalizer.pendingRunUids(backup).isEmpty())
                    .toList();
        } catch (KubernetesClientException e) {
            if (e.getCode() == 404) {
                return;
            }
            throw e;
        }
        for (Backup listed : pending) {
            String namespace = listed.getMetadata().getNamespace();
            List<String> abandoned = new ArrayList<>(PostHookFinalizer.pendingRunUids(listed));
            api.list(BackupRun.class, namespace)
                    .filter(isInProgress)
                    .forEach(run -> abandoned.remove(run.getMetadata().getUid()));
            // Read again, because the run may have run its hooks and ended since the Backup was listed.
            abandoned.forEach(
                    uid -> api.get(Backup.class, namespace, listed.getMetadata().getName())
                            .ifPresent(backup -> runPendingPostHooks(backup, uid)));
        }
    }

    private void runPostHooksAndLogFailures(Backup backup, String runUid) {
        try {
            runPostHooksUninterruptibly(backup, runUid)
                    .forEach(failed -> LOG.warn(
                            "{}: post {}",
                            Resources.describe(backup),
                            failed.cause().message()));
        } catch (RuntimeException e) {
            LOG.warn("The post hooks of {} will be retried: {}", Resources.describe(backup), FailureCause.describe(e));
        }
    }

    /** Runs the post hooks in another thread, so that canceling the run does not interrupt them. */
    private List<FailedHook> runPostHooksUninterruptibly(Backup backup, String runUid) {
        try {
            return CompletableFuture.supplyAsync(() -> runAllPostHooks(backup, runUid), Thread::startVirtualThread)
                    .join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    /** Runs all post hooks even if some fail, and removes the finalizer unless a pod was unreachable. */
    private List<FailedHook> runAllPostHooks(Backup backup, String runUid) {
        String backupNamespace = backup.getMetadata().getNamespace();
        List<FailedHook> failures = new ArrayList<>();
        boolean done = true;
        for (Hook hook : hooksForPhase(backup, Backup.Hooks::post)) {
            done &= runInAllPods(hook, backupNamespace, cause -> failures.add(new FailedHook(hook, cause)));
        }
        if (done) {
            new PostHookFinalizer(api, backup, runUid).remove();
        }
        return failures;
    }

    /** Returns false if the hook has to run again. */
    private boolean runInAllPods(Hook hook, String backupNamespace, Consumer<HookRunner.Failure> failures) {
        List<Pod> pods = runner.selectPods(hook, backupNamespace);
        if (pods.isEmpty()) {
            failures.accept(new HookRunner.Failure(HookRunner.noPodMessage(hook, backupNamespace), false));
        }
        boolean done = true;
        for (Pod pod : pods) {
            Optional<HookRunner.Failure> failure = runner.run(hook, pod);
            failure.ifPresent(failures);
            // A pod on a lost node stays terminating forever.
            done &= pod.isMarkedForDeletion()
                    || failure.filter(HookRunner.Failure::unreachable).isEmpty();
        }
        return done;
    }

    static List<Hook> hooksForPhase(Backup backup, Function<Backup.Hooks, @Nullable List<Hook>> phase) {
        return Optional.ofNullable(backup.getSpec().hooks()).map(phase).orElse(List.of());
    }
}
