package io.davit.backup.hook;

import io.davit.crds.backup.Hook;
import io.davit.locations.BackupException;
import io.davit.locations.Disruptions;
import io.davit.locations.command.ExecPods;
import io.davit.locations.command.PodContainer;
import io.davit.locations.command.RunningCommand;
import io.davit.operator.client.LabelSelectors;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Runs a {@link Hook} in the pods that it selects. Messages never contain the command's arguments. */
public final class HookRunner {

    /** The reason of a hook's failure, which is permanent. */
    public static final String FAILURE_REASON = "HookFailed";

    /**
     * @param unreachable whether the connection to the container failed, so that the command may not have run
     */
    record Failure(String message, boolean unreachable) {

        Failure(Hook hook, @Nullable String cause, boolean unreachable) {
            this("hook %s: %s".formatted(hook.name(), cause), unreachable);
        }
    }

    private final KubernetesClient client;

    public HookRunner(KubernetesClient client) {
        this.client = client;
    }

    /**
     * Runs the hook in each running pod that it selects.
     *
     * @param defaultNamespace the namespace of the object that defines the hook
     * @return the failures, if the hook's policy is to continue
     * @throws BackupException at the first failure otherwise
     */
    List<String> runInAllPods(Hook hook, String defaultNamespace) {
        List<String> warnings = new ArrayList<>();
        List<Pod> pods = selectPods(hook, defaultNamespace).stream()
                .filter(pod -> !pod.isMarkedForDeletion())
                .toList();
        if (pods.isEmpty()) {
            warnings.add(applyErrorPolicy(hook, new Failure(noPodMessage(hook, defaultNamespace), false)));
        }
        for (Pod pod : pods) {
            run(hook, pod).ifPresent(failure -> warnings.add(applyErrorPolicy(hook, failure)));
        }
        return warnings;
    }

    static String noPodMessage(Hook hook, String defaultNamespace) {
        return "hook %s: no pod in namespace %s with the labels %s is running"
                .formatted(hook.name(), hook.namespaceOr(defaultNamespace), LabelSelectors.format(hook.podSelector()));
    }

    static String applyErrorPolicy(Hook hook, Failure failure) {
        if (hook.onError() != Hook.OnError.Continue) {
            throw new BackupException(
                    failure.unreachable() ? Disruptions.DISRUPTED_REASON : FAILURE_REASON, failure.message());
        }
        return failure.message();
    }

    /** Returns the running pods that the hook selects. They need not be ready: a frozen application often is not. */
    List<Pod> selectPods(Hook hook, String defaultNamespace) {
        return client
                .pods()
                .inNamespace(hook.namespaceOr(defaultNamespace))
                .withLabelSelector(hook.podSelector())
                .list()
                .getItems()
                .stream()
                .filter(pod -> !ExecPods.isHelperPod(pod)
                        && pod.getStatus() != null
                        && "Running".equals(pod.getStatus().getPhase()))
                .sorted(Comparator.comparing(pod -> pod.getMetadata().getName()))
                .toList();
    }

    /** Runs the command in the hook's container of a pod. */
    Optional<Failure> run(Hook hook, Pod pod) {
        PodContainer container = ExecPods.resolveContainer(pod, hook.container());
        if (!ExecPods.hasContainer(pod, container.container())) {
            return Optional.of(new Failure(hook, container + " has no container " + container.container(), false));
        }
        return runInContainer(hook, container);
    }

    /**
     * Runs the command in one container, and returns why it failed, if it did.
     *
     * @throws BackupException if the container of a required hook is unreachable, which is a transient failure
     */
    public Optional<String> run(Hook hook, PodContainer container) {
        return runInContainer(hook, container)
                .map(failure -> failure.unreachable() ? applyErrorPolicy(hook, failure) : failure.message());
    }

    private Optional<Failure> runInContainer(Hook hook, PodContainer container) {
        AtomicBoolean started = new AtomicBoolean();
        FutureTask<Boolean> command = new FutureTask<>(() -> {
            try (RunningCommand running = RunningCommand.start(client, container, hook.command(), false)) {
                started.set(true);
                running.awaitSuccess();
                return true;
            }
        });
        String name = hook.command().getFirst() + " in " + container;
        Thread.ofVirtual().name("hook").start(command);
        try {
            command.get(hook.timeoutSeconds(), TimeUnit.SECONDS);
            return Optional.empty();
        } catch (ExecutionException e) {
            String cause =
                    String.valueOf(Objects.requireNonNullElse(e.getCause(), e).getMessage());
            return Optional.of(new Failure(hook, cause, !started.get() || Disruptions.isDisruption(e)));
        } catch (TimeoutException e) {
            return Optional.of(new Failure(
                    hook,
                    "%s did not finish within %d seconds (timeoutSeconds)".formatted(name, hook.timeoutSeconds()),
                    !started.get()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BackupException("Interrupted", "interrupted while running hook " + hook.name(), e);
        } finally {
            command.cancel(true);
        }
    }
}
