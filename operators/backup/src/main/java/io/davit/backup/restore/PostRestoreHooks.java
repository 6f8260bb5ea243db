package io.davit.backup.restore;

import io.davit.backup.content.DataPath;
import io.davit.backup.hook.HookRunner;
import io.davit.backup.restore.HookPodSelector.Step;
import io.davit.crds.backup.Failure;
import io.davit.crds.backup.Hook;
import io.davit.crds.backup.Restore;
import io.davit.crds.backup.RestoreHooks;
import io.davit.crds.backup.RestoreHooks.Phase;
import io.davit.locations.AccessChecker;
import io.davit.locations.BackupException;
import io.davit.locations.command.PodContainer;
import io.fabric8.kubernetes.api.model.authorization.v1.ResourceAttributesBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Runs the hooks of a Restore in order, and reports each pod's result, so that a resumed restore repeats only the
 * commands whose result was not stored.
 */
final class PostRestoreHooks {

    private static final long POLL_INTERVAL_MILLIS = 500;

    /** Separates the summary of the objects from that of the hooks in {@code status.progress}. */
    private static final String PROGRESS_SEPARATOR = "; ";

    private final KubernetesClient client;
    private final RestoreHooks spec;
    private final String restoreNamespace;
    private final boolean dryRun;
    private final InstantSource clock;
    private final Consumer<Restore.Status> statusListener;
    private final Map<String, RestoreHooks.Status> statusByHookName = new LinkedHashMap<>();

    /** @throws BackupException if the hooks are invalid */
    PostRestoreHooks(
            KubernetesClient client,
            Restore restore,
            RestoreFilter restoreFilter,
            InstantSource clock,
            Consumer<Restore.Status> statusListener) {
        this.client = client;
        this.spec = Objects.requireNonNullElse(restore.getSpec().hooks(), new RestoreHooks(List.of(), 1, false));
        this.restoreNamespace = Objects.requireNonNullElse(restore.getMetadata().getNamespace(), "default");
        this.dryRun = restore.getSpec().dryRun();
        this.clock = clock;
        this.statusListener = statusListener;
        for (Hook hook : spec.post()) {
            if (statusByHookName.put(hook.name(), new RestoreHooks.Status(hook.name(), Phase.Pending, null, null, null))
                    != null) {
                throw new BackupException("InvalidSpec", "hooks.post: two hooks are named " + hook.name());
            }
        }
        if (!restoreFilter.namespaces().isEmpty()) {
            // The admission policy has checked the user's permissions, including pods/exec, only in these.
            requireTargetNamespaces(restoreFilter.namespaces().stream()
                    .map(restoreFilter::targetNamespace)
                    .collect(Collectors.toSet()));
        }
    }

    /**
     * Checks the hooks before anything is changed.
     *
     * @param targets the namespaces that are restored into
     */
    void requireRunnable(Set<String> targets) {
        requireTargetNamespaces(targets);
        AccessChecker access = new AccessChecker(client);
        for (Hook hook : spec.post()) {
            String namespace = hook.namespaceOr(restoreNamespace);
            if (!access.isAllowed(new ResourceAttributesBuilder()
                    .withNamespace(namespace)
                    .withVerb("create")
                    .withGroup("")
                    .withResource("pods")
                    .withSubresource("exec")
                    .build())) {
                throw access.forbiddenException(
                        "run hooks in pods of namespace " + namespace, AccessChecker.CLUSTER_ADMIN_ROLE, namespace);
            }
        }
    }

    private void requireTargetNamespaces(Set<String> targets) {
        for (Hook hook : spec.post()) {
            if (!targets.contains(hook.namespaceOr(restoreNamespace))) {
                throw new BackupException(
                        "InvalidSpec",
                        "hook %s: nothing is restored into namespace %s; set the hook's namespace to one that is, after namespaceMapping"
                                .formatted(hook.name(), hook.namespaceOr(restoreNamespace)));
            }
        }
    }

    /**
     * Runs the hooks and returns the final status, which has a failure if a required hook did not succeed.
     *
     * @param restored the result for the objects and data
     * @param failedData returns data that could not be restored into a namespace
     */
    Restore.Status run(Restore.Status restored, Function<String, Optional<DataPath>> failedData) {
        if (statusByHookName.isEmpty()) {
            return restored;
        }
        if (dryRun) {
            statusByHookName.replaceAll((_, result) -> result.in(Phase.Skipped, "hooks do not run in a dry run"));
            return withHookStatus(restored, "hooks not run");
        }
        for (Hook hook : spec.post()) {
            failedData
                    .apply(hook.namespaceOr(restoreNamespace))
                    .ifPresent(path -> markSkipped(hook, path + " was not restored"));
        }
        return runPending(restored);
    }

    /** Continues with the hooks and pods that have no result in the status. */
    Restore.Status resume(Restore.Status before) {
        Objects.requireNonNull(before.hooks()).forEach(result -> statusByHookName.replace(result.name(), result));
        return dryRun ? run(before, _ -> Optional.empty()) : runPending(before);
    }

    private Restore.Status runPending(Restore.Status restored) {
        List<String> warnings = new ArrayList<>();
        Failure failure = null;
        for (Hook hook : spec.post()) {
            Phase phase = hookStatus(hook).phase();
            if (phase == Phase.Pending || phase == Phase.Running) {
                if (failure == null) {
                    run(hook, step -> statusListener.accept(withHookStatus(restored, step)));
                } else {
                    markSkipped(hook, "an earlier hook did not succeed");
                }
            }
            if (hookStatus(hook).phase() != Phase.Succeeded) {
                String message = String.valueOf(hookStatus(hook).message());
                if (hook.onError() == Hook.OnError.Continue) {
                    warnings.add(message);
                } else if (failure == null) {
                    failure = new Failure(clock.instant(), HookRunner.FAILURE_REASON, message);
                }
            }
        }
        warnings.addAll(Objects.requireNonNullElse(restored.warnings(), List.of()));
        long succeeded = statusByHookName.values().stream()
                .filter(result -> result.phase() == Phase.Succeeded)
                .count();
        Restore.Status status = withHookStatus(
                        restored, "%d of %d hooks succeeded".formatted(succeeded, statusByHookName.size()))
                .withWarnings(warnings);
        return failure == null ? status : status.withFailure(failure);
    }

    private void run(Hook hook, Consumer<String> report) {
        HookPodSelector pods =
                new HookPodSelector(client, hook, hook.namespaceOr(restoreNamespace), spec.waitForReady());
        statusByHookName.put(
                hook.name(), hookStatus(hook).in(Phase.Running, hookStatus(hook).message()));
        Instant deadline = clock.instant().plusSeconds(spec.waitTimeoutSeconds());
        while (hookStatus(hook).phase() == Phase.Running) {
            Set<String> finished = new HashSet<>(orEmpty(hookStatus(hook).succeededPods()));
            finished.addAll(orEmpty(hookStatus(hook).failedPods()));
            switch (pods.nextStep(finished)) {
                case Step.Run(PodContainer container) -> {
                    report.accept("running hook %s in pod %s".formatted(hook.name(), container.pod()));
                    recordResult(hook, container.pod(), new HookRunner(client).run(hook, container));
                    deadline = clock.instant().plusSeconds(spec.waitTimeoutSeconds());
                }
                case Step.Wait(String reason) -> {
                    if (clock.instant().isAfter(deadline)) {
                        markFailed(
                                hook,
                                "%s after %d seconds (waitTimeoutSeconds)"
                                        .formatted(reason, spec.waitTimeoutSeconds()));
                    } else {
                        report.accept("hook %s is waiting: %s".formatted(hook.name(), reason));
                        ClusterObjectClient.sleep(POLL_INTERVAL_MILLIS);
                    }
                }
                case Step.Fail(String reason) -> markFailed(hook, reason);
                case Step.Done _ -> {
                    String message = hookStatus(hook).message();
                    statusByHookName.put(
                            hook.name(),
                            hookStatus(hook).in(message == null ? Phase.Succeeded : Phase.Failed, message));
                }
            }
        }
    }

    private void recordResult(Hook hook, String pod, Optional<String> failure) {
        RestoreHooks.Status before = hookStatus(hook);
        boolean stops = failure.isPresent() && hook.onError() != Hook.OnError.Continue;
        statusByHookName.put(
                hook.name(),
                new RestoreHooks.Status(
                        hook.name(),
                        stops ? Phase.Failed : Phase.Running,
                        failure.isEmpty() ? append(before.succeededPods(), pod) : before.succeededPods(),
                        failure.isPresent() ? append(before.failedPods(), pod) : before.failedPods(),
                        before.message() == null ? failure.orElse(null) : before.message()));
    }

    private void markFailed(Hook hook, String reason) {
        String message =
                Objects.requireNonNullElse(hookStatus(hook).message(), "hook %s: %s".formatted(hook.name(), reason));
        statusByHookName.put(hook.name(), hookStatus(hook).in(Phase.Failed, message));
    }

    private void markSkipped(Hook hook, String reason) {
        statusByHookName.put(
                hook.name(),
                hookStatus(hook).in(Phase.Skipped, "hook %s was skipped: %s".formatted(hook.name(), reason)));
    }

    private RestoreHooks.Status hookStatus(Hook hook) {
        return Objects.requireNonNull(statusByHookName.get(hook.name()));
    }

    private Restore.Status withHookStatus(Restore.Status restored, String step) {
        String summary = String.valueOf(restored.progress()).split(PROGRESS_SEPARATOR, 2)[0];
        return restored.withHooks(summary + PROGRESS_SEPARATOR + step, List.copyOf(statusByHookName.values()));
    }

    private static List<String> append(@Nullable List<String> pods, String pod) {
        List<String> all = new ArrayList<>(orEmpty(pods));
        all.add(pod);
        return List.copyOf(all);
    }

    private static List<String> orEmpty(@Nullable List<String> pods) {
        return pods == null ? List.of() : pods;
    }
}
