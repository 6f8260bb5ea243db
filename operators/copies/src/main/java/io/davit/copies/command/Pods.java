package io.davit.copies.command;

import io.davit.copies.BackupException;
import io.davit.copies.Permission;
import io.davit.operator.runtime.match.SelectorText;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds pods that commands can run in, and starts own ones. */
public final class Pods {

    /** Marks pods that live no longer than a command. */
    static final String OWN = "davit.io/backup-pod";

    /** Identifies the run or restore that such a pod belongs to. */
    private static final String OWNER = "davit.io/backup-pod-owner";

    private final KubernetesClient client;
    private final Permission permission;
    private final String owner;

    public Pods(KubernetesClient client) {
        this(client, UUID.randomUUID().toString());
    }

    /** @param owner identifies the work that pods are started for, across restarts of the operator */
    public Pods(KubernetesClient client, String owner) {
        this.owner =
                UUID.nameUUIDFromBytes(owner.getBytes(StandardCharsets.UTF_8)).toString();
        this.client = client;
        this.permission = new Permission(client);
    }

    /**
     * The first pod that is ready, by name.
     *
     * @param patience how long to wait for one
     */
    public Pod ready(String namespace, LabelSelector selector, Duration patience) {
        permission.requireCommands(namespace);
        long end = System.nanoTime() + patience.toNanos();
        while (true) {
            Optional<Pod> found =
                    client.pods().inNamespace(namespace).withLabelSelector(selector).list().getItems().stream()
                            .filter(Pods::isReady)
                            .min(Comparator.comparing(pod -> pod.getMetadata().getName()));
            if (found.isPresent()) {
                return found.get();
            }
            if (System.nanoTime() > end) {
                throw new BackupException(
                        "NoReadyPod",
                        "no pod in %s with the labels %s is ready, so the command can run in none"
                                .formatted(namespace, SelectorText.of(selector)));
            }
            pause();
        }
    }

    /** Whether it was started for commands alone: one may be left of an operator that was killed. */
    public static boolean isOwn(Pod pod) {
        Map<String, String> labels = pod.getMetadata().getLabels();
        return labels != null && labels.containsKey(OWN);
    }

    /** A pod that runs, and uses a claim: one of {@linkplain #isOwn our own} only if no other does. */
    public Optional<Pod> using(String namespace, String claim) {
        return client.pods().inNamespace(namespace).list().getItems().stream()
                .filter(pod -> pod.getSpec().getNodeName() != null)
                .filter(pod -> pod.getStatus() != null
                        && "Running".equals(pod.getStatus().getPhase()))
                .filter(pod -> pod.getSpec().getVolumes().stream()
                        .anyMatch(volume -> volume.getPersistentVolumeClaim() != null
                                && claim.equals(
                                        volume.getPersistentVolumeClaim().getClaimName())))
                .min(Comparator.comparing(Pods::isOwn));
    }

    private static void pause() {
        try {
            TimeUnit.MILLISECONDS.sleep(500);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BackupException("Interrupted", "stopped while waiting for a pod", e);
        }
    }

    /** @param container null for the first one */
    public static PodContainer place(Pod pod, @Nullable String container) {
        return new PodContainer(
                pod.getMetadata().getNamespace(),
                pod.getMetadata().getName(),
                container == null ? pod.getSpec().getContainers().getFirst().getName() : container);
    }

    private static boolean isReady(Pod pod) {
        return pod.getMetadata().getDeletionTimestamp() == null
                && pod.getStatus() != null
                && pod.getStatus().getConditions().stream()
                        .anyMatch(condition -> condition.getType().equals("Ready")
                                && condition.getStatus().equals("True"));
    }

    /** Starts the pod and waits until commands can run in it. It is deleted when the result is closed. */
    public OwnPod start(Pod wanted, Duration patience) {
        permission.requireCommands(wanted.getMetadata().getNamespace());
        client.pods()
                .inNamespace(wanted.getMetadata().getNamespace())
                .withLabel(OWN)
                .withField("status.phase", "Failed")
                .delete();
        Pod made = client.resource(new PodBuilder(wanted)
                        .editMetadata()
                        .addToLabels(OWNER, owner)
                        .endMetadata()
                        .build())
                .create();
        OwnPod own = new OwnPod(client, made);
        try {
            Pod started = started(made, patience);
            if (isReady(started)) {
                return own;
            }
            throw new BackupException(
                    "PodNotStarted",
                    "pod %s/%s does not start: %s"
                            .formatted(
                                    made.getMetadata().getNamespace(),
                                    made.getMetadata().getName(),
                                    why(started)));
        } catch (RuntimeException e) {
            own.close();
            throw e;
        }
    }

    /** Deletes the pods that a killed operator started for the same owner: they would keep their volumes attached. */
    public void deleteLeftovers() {
        client.pods()
                .inAnyNamespace()
                .withLabel(OWNER, owner)
                .list()
                .getItems()
                .forEach(pod -> new OwnPod(client, pod).close());
    }

    /** The pod as it is when commands can run in it, when they never will, or when there was no more patience. */
    private Pod started(Pod made, Duration patience) {
        try {
            return client.resource(made)
                    .waitUntilCondition(
                            pod -> pod != null && (isReady(pod) || hasEnded(pod)),
                            patience.toMillis(),
                            TimeUnit.MILLISECONDS);
        } catch (KubernetesClientTimeoutException e) {
            return Objects.requireNonNullElse(client.resource(made).get(), made);
        }
    }

    private static boolean hasEnded(Pod pod) {
        String phase = pod.getStatus() == null
                ? ""
                : Objects.requireNonNullElse(pod.getStatus().getPhase(), "");
        return phase.equals("Failed") || phase.equals("Succeeded");
    }

    private static String why(Pod pod) {
        if (pod.getStatus() == null) {
            return "nothing is known of it";
        }
        String waiting = pod.getStatus().getContainerStatuses().stream()
                .map(status -> Optional.ofNullable(status.getState()).map(ContainerState::getWaiting))
                .flatMap(Optional::stream)
                .map(state -> state.getReason() + " " + Objects.requireNonNullElse(state.getMessage(), ""))
                .collect(Collectors.joining(", "));
        return !waiting.isEmpty()
                ? waiting.strip()
                : pod.getStatus().getConditions().stream()
                        .filter(condition -> condition.getStatus().equals("False") && condition.getMessage() != null)
                        .map(condition -> condition.getMessage())
                        .findFirst()
                        .orElse("its phase is " + pod.getStatus().getPhase());
    }
}
