package io.davit.backup.hook;

import io.davit.copies.AccessChecker;
import io.davit.copies.BackupException;
import io.davit.copies.command.ExecPods;
import io.davit.copies.command.PodContainer;
import io.davit.copies.command.RunningCommand;
import io.davit.crds.backup.Hook;
import io.davit.operator.client.LabelSelectors;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs a {@link Hook} in the pods that it selects. Messages never contain the command's arguments. */
public final class HookRunner {

    /** The reason of a hook's failure, which is permanent. */
    public static final String FAILED = "HookFailed";

    private final KubernetesClient client;

    public HookRunner(KubernetesClient client) {
        this.client = client;
    }

    /**
     * Runs the hook in each running pod that it selects.
     *
     * @param home the namespace of the object that defines the hook
     * @param patience how long to wait for a first pod to become ready; zero to not wait
     * @return the failures, if the hook's policy is to continue
     * @throws BackupException at the first failure otherwise, or if the operator may not run commands there
     */
    public List<String> run(Hook hook, String home, Duration patience) {
        String namespace = hook.namespaceOr(home);
        new AccessChecker(client).requireCommands(namespace);
        List<String> warnings = new ArrayList<>();
        if (patience.isPositive()) {
            try {
                new ExecPods(client).ready(namespace, hook.podSelector(), patience);
            } catch (BackupException e) {
                if (!e.reason().equals("NoReadyPod")) {
                    throw e;
                }
                return List.of(tolerate(hook, "hook %s: %s".formatted(hook.name(), e.getMessage())));
            }
        }
        List<Pod> pods = pods(hook, home);
        if (pods.isEmpty()) {
            warnings.add(tolerate(
                    hook,
                    "hook %s: no pod in namespace %s with the labels %s is running"
                            .formatted(hook.name(), namespace, LabelSelectors.format(hook.podSelector()))));
        }
        for (Pod pod : pods) {
            run(hook, ExecPods.container(pod, hook.container()))
                    .ifPresent(failure -> warnings.add(tolerate(hook, failure)));
        }
        return warnings;
    }

    private static String tolerate(Hook hook, String failure) {
        if (hook.onError() != Hook.OnError.Continue) {
            throw new BackupException(FAILED, failure);
        }
        return failure;
    }

    /** Returns the running pods that the hook selects. They need not be ready: a frozen application often is not. */
    List<Pod> pods(Hook hook, String home) {
        return client
                .pods()
                .inNamespace(hook.namespaceOr(home))
                .withLabelSelector(hook.podSelector())
                .list()
                .getItems()
                .stream()
                .filter(pod -> !ExecPods.isOwn(pod)
                        && pod.getStatus() != null
                        && "Running".equals(pod.getStatus().getPhase()))
                .sorted(Comparator.comparing(pod -> pod.getMetadata().getName()))
                .toList();
    }

    /** Runs the command in one container, and returns why it failed, if it did. */
    Optional<String> run(Hook hook, PodContainer container) {
        FutureTask<Boolean> command = new FutureTask<>(() -> {
            try (RunningCommand running = RunningCommand.start(client, container, hook.command(), false)) {
                running.await();
                return true;
            }
        });
        Thread.ofVirtual().name("hook").start(command);
        try {
            command.get(hook.timeoutSeconds(), TimeUnit.SECONDS);
            return Optional.empty();
        } catch (ExecutionException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            return Optional.of("hook %s: %s".formatted(hook.name(), cause.getMessage()));
        } catch (TimeoutException e) {
            return Optional.of("hook %s: %s in %s did not finish within %d seconds (timeoutSeconds)"
                    .formatted(hook.name(), hook.command().getFirst(), container, hook.timeoutSeconds()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BackupException("Interrupted", "interrupted while running hook " + hook.name(), e);
        } finally {
            command.cancel(true);
        }
    }
}
