package io.davit.copies.command;

import io.davit.copies.AccessChecker;
import io.davit.copies.BackupException;
import io.davit.copies.FailureCause;
import io.davit.operator.client.LabelSelectors;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.KubernetesClientTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds pods to run commands in, and starts helper pods. */
public final class ExecPods {

    /** Marks helper pods, which exist only for the duration of a command. */
    public static final String OWN = "davit.io/backup-pod";

    /** Identifies the run or restore that a helper pod belongs to. */
    private static final String OWNER = "davit.io/backup-pod-owner";

    /** Identifies the resource that a helper pod was started for, as {@code KIND/NAMESPACE/NAME}. */
    private static final String REQUESTER = "davit.io/backup-pod-requester";

    /** The status codes with which admission plugins, policies and webhooks reject a request. */
    private static final Set<Integer> REJECTED = Set.of(400, 403, 422);

    private static final Set<String> STUCK = Set.of(
            "ErrImagePull", "ImagePullBackOff", "ErrImageNeverPull", "InvalidImageName", "CreateContainerConfigError");

    /** Long enough for the kubelet to retry a failed pull. */
    private static final Duration STUCK_TIMEOUT = Duration.ofSeconds(45);

    /** The resource that pods are started for. */
    public record Requester(String kind, String namespace, String name) {}

    private final KubernetesClient client;
    private final AccessChecker accessChecker;
    private final String owner;
    private final @Nullable Requester requester;
    private final DataMover mover;

    public ExecPods(KubernetesClient client) {
        this(client, UUID.randomUUID().toString());
    }

    public ExecPods(KubernetesClient client, String owner) {
        this(client, owner, null, DataMover.DEFAULT);
    }

    /**
     * @param owner identifies the work that pods are started for, across restarts of the operator
     * @param requester null if the work is not a resource of the cluster
     */
    public ExecPods(KubernetesClient client, String owner, @Nullable Requester requester, DataMover mover) {
        this.owner =
                UUID.nameUUIDFromBytes(owner.getBytes(StandardCharsets.UTF_8)).toString();
        this.client = client;
        this.accessChecker = new AccessChecker(client);
        this.requester = requester;
        this.mover = mover;
    }

    public DataMover mover() {
        return mover;
    }

    /**
     * Returns the first ready pod in name order.
     *
     * @param patience how long to wait for one
     */
    public Pod ready(String namespace, LabelSelector selector, Duration patience) {
        accessChecker.requireCommands(namespace);
        long end = System.nanoTime() + patience.toNanos();
        while (true) {
            Optional<Pod> found =
                    client.pods().inNamespace(namespace).withLabelSelector(selector).list().getItems().stream()
                            .filter(ExecPods::isReady)
                            .min(Comparator.comparing(pod -> pod.getMetadata().getName()));
            if (found.isPresent()) {
                return found.get();
            }
            if (System.nanoTime() > end) {
                throw new BackupException(
                        "NoReadyPod",
                        "cannot run the command: no pod in namespace %s with the labels %s is ready"
                                .formatted(namespace, LabelSelectors.format(selector)));
            }
            pause();
        }
    }

    /** Returns whether the pod is a helper pod. A killed operator may have left one behind. */
    public static boolean isOwn(Pod pod) {
        Map<String, String> labels = pod.getMetadata().getLabels();
        return labels != null && labels.containsKey(OWN);
    }

    /** Returns the {@linkplain #isOwn helper pods} of all owners, in all namespaces. */
    public List<Pod> allOwn() {
        return client.pods().inAnyNamespace().withLabel(OWN).list().getItems();
    }

    public static Optional<Requester> requester(Pod pod) {
        return Optional.ofNullable(pod.getMetadata().getAnnotations())
                .map(annotations -> annotations.get(REQUESTER))
                .map(text -> text.split("/", -1))
                .filter(parts -> parts.length == 3)
                .map(parts -> new Requester(parts[0], parts[1], parts[2]));
    }

    /** Returns a scheduled pod that mounts the PVC; a {@linkplain #isOwn helper pod} only if there is no other. */
    public Optional<Pod> using(String namespace, String claim) {
        return mounting(namespace, claim)
                .filter(pod -> pod.getSpec().getNodeName() != null)
                .min(Comparator.comparing(ExecPods::isOwn).thenComparing(pod -> !isReady(pod)));
    }

    /**
     * Returns a pod that mounts the PVC, or will as soon as it can start. Pods of this owner are ignored.
     *
     * @param patience how long to wait for pods that are about to be deleted: terminating ones, and those of other
     *     backups and restores
     */
    public Optional<Pod> blocking(String namespace, String claim, Duration patience) {
        long end = System.nanoTime() + patience.toNanos();
        while (true) {
            Optional<Pod> found = mounting(namespace, claim)
                    .filter(pod -> !isOwn(pod)
                            || !owner.equals(pod.getMetadata().getLabels().get(OWNER)))
                    .min(Comparator.comparing(ExecPods::isLeaving));
            if (found.filter(ExecPods::isLeaving).isEmpty() || System.nanoTime() >= end) {
                return found;
            }
            pause();
        }
    }

    private static boolean isLeaving(Pod pod) {
        return isOwn(pod) || pod.getMetadata().getDeletionTimestamp() != null;
    }

    private Stream<Pod> mounting(String namespace, String claim) {
        return client.pods().inNamespace(namespace).list().getItems().stream()
                .filter(pod -> !hasEnded(pod) && !volumesOf(pod, claim).isEmpty());
    }

    /** Returns the names of the pod's volumes that refer to the PVC. */
    static List<String> volumesOf(Pod pod, String claim) {
        return pod.getSpec().getVolumes().stream()
                .filter(volume -> volume.getPersistentVolumeClaim() != null
                        ? claim.equals(volume.getPersistentVolumeClaim().getClaimName())
                        : volume.getEphemeral() != null
                                && claim.equals(pod.getMetadata().getName() + "-" + volume.getName()))
                .map(Volume::getName)
                .toList();
    }

    private static void pause() {
        try {
            TimeUnit.MILLISECONDS.sleep(500);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BackupException("Interrupted", "interrupted while waiting for a pod", e);
        }
    }

    /**
     * @param container null for the pod's first container
     */
    public static PodContainer container(Pod pod, @Nullable String container) {
        return new PodContainer(
                pod.getMetadata().getNamespace(),
                pod.getMetadata().getName(),
                container == null ? pod.getSpec().getContainers().getFirst().getName() : container);
    }

    /** Returns whether the pod has a container or an init container of this name. */
    public static boolean hasContainer(Pod pod, String name) {
        return Stream.concat(pod.getSpec().getContainers().stream(), pod.getSpec().getInitContainers().stream())
                .anyMatch(container -> container.getName().equals(name));
    }

    private static boolean isReady(Pod pod) {
        return pod.getMetadata().getDeletionTimestamp() == null
                && pod.getStatus() != null
                && pod.getStatus().getConditions().stream()
                        .anyMatch(condition -> condition.getType().equals("Ready")
                                && condition.getStatus().equals("True"));
    }

    /** Starts a pod that must run as root. */
    public HelperPod start(Pod wanted, Duration patience) {
        return start(wanted, null, patience);
    }

    /**
     * Starts the pod and waits until commands can run in it. Closing the result deletes the pod.
     *
     * @param user the user to run as if the namespace rejects the pod as specified
     */
    public HelperPod start(Pod wanted, @Nullable PodUser user, Duration patience) {
        accessChecker.requireCommands(wanted.getMetadata().getNamespace());
        client.pods()
                .inNamespace(wanted.getMetadata().getNamespace())
                .withLabel(OWN)
                .withField("status.phase", "Failed")
                .delete();
        Pod made = create(configured(wanted), user, patience);
        HelperPod own = new HelperPod(client, made);
        try {
            Pod started = started(made, patience);
            if (isReady(started)) {
                return own;
            }
            throw new BackupException(
                    "PodNotStarted",
                    "pod %s/%s did not start: %s"
                            .formatted(
                                    made.getMetadata().getNamespace(),
                                    made.getMetadata().getName(),
                                    why(started) + imageAdvice(started)));
        } catch (RuntimeException e) {
            own.close();
            throw e;
        }
    }

    private Pod configured(Pod wanted) {
        Pod pod = new PodBuilder(wanted)
                .editMetadata()
                .addToLabels(OWNER, owner)
                .addToAnnotations(
                        requester == null
                                ? Map.of()
                                : Map.of(
                                        REQUESTER,
                                        String.join("/", requester.kind(), requester.namespace(), requester.name())))
                .endMetadata()
                .build();
        if (pod.getSpec().getVolumes().isEmpty()) {
            // The image is the user's: its memory needs are unknown, and pull secrets would replace those of the
            // ServiceAccount.
            pod.getSpec()
                    .getContainers()
                    .getFirst()
                    .setResources(new ResourceRequirementsBuilder()
                            .withRequests(mover.resources().getRequests())
                            .build());
        } else {
            pod.getSpec().getContainers().getFirst().setResources(mover.resources());
            pod.getSpec()
                    .setImagePullSecrets(Stream.concat(
                                    mover.imagePullSecrets().stream().map(LocalObjectReference::new),
                                    pod.getSpec().getImagePullSecrets().stream())
                            .distinct()
                            .toList());
        }
        return pod;
    }

    private Pod create(Pod wanted, @Nullable PodUser user, Duration patience) {
        long end = System.nanoTime() + patience.toNanos();
        PodAdmission admission = new PodAdmission(mover.resources(), user);
        Pod pod = wanted;
        while (true) {
            try {
                return client.resource(pod).create();
            } catch (KubernetesClientException e) {
                String message = FailureCause.describe(e);
                boolean temporary = PodAdmission.isTemporary(message);
                if (temporary && System.nanoTime() < end) {
                    pause();
                } else if (temporary
                        || !REJECTED.contains(e.getCode())
                        || message.contains("cannot create resource")
                        || message.contains("is being terminated")) {
                    throw e;
                } else {
                    pod = admission.next(pod, message);
                }
            }
        }
    }

    /** Deletes the pods that a killed operator started for the same owner, because they keep their volumes attached. */
    public void deleteLeftovers() {
        delete(client.pods().inAnyNamespace().withLabel(OWNER, owner).list().getItems());
    }

    /** Like {@link #deleteLeftovers()}, for one namespace. */
    public void deleteLeftovers(String namespace) {
        delete(client.pods()
                .inNamespace(namespace)
                .withLabel(OWNER, owner)
                .list()
                .getItems());
    }

    private void delete(List<Pod> pods) {
        pods.forEach(pod -> new HelperPod(client, pod).close());
    }

    /**
     * Waits until commands can run in the pod, it has failed to start, or the timeout expires, and returns its latest
     * state.
     */
    private Pod started(Pod made, Duration patience) {
        long end = System.nanoTime() + patience.toNanos();
        while (true) {
            try {
                return client.resource(made)
                        .waitUntilCondition(
                                pod -> pod != null && (isReady(pod) || hasEnded(pod)),
                                Math.min(patience.toMillis(), STUCK_TIMEOUT.toMillis()),
                                TimeUnit.MILLISECONDS);
            } catch (KubernetesClientTimeoutException e) {
                Pod pod = client.resource(made).get();
                if (pod == null || isStuck(pod) || System.nanoTime() >= end) {
                    return Objects.requireNonNullElse(pod, made);
                }
            }
        }
    }

    private static boolean isStuck(Pod pod) {
        return waiting(pod).anyMatch(state -> STUCK.contains(String.valueOf(state.getReason())));
    }

    private static Stream<ContainerStateWaiting> waiting(Pod pod) {
        return Stream.ofNullable(pod.getStatus())
                .flatMap(status -> status.getContainerStatuses().stream())
                .flatMap(status -> Optional.ofNullable(status.getState()).map(ContainerState::getWaiting).stream());
    }

    private static boolean hasEnded(Pod pod) {
        String phase = pod.getStatus() == null
                ? ""
                : Objects.requireNonNullElse(pod.getStatus().getPhase(), "");
        return phase.equals("Failed") || phase.equals("Succeeded");
    }

    private static String imageAdvice(Pod pod) {
        return waiting(pod).anyMatch(state -> String.valueOf(state.getReason()).contains("Image"))
                ? ". Check that the registry has the image, and that its pull secret exists in namespace "
                        + pod.getMetadata().getNamespace()
                : "";
    }

    private static String why(Pod pod) {
        if (pod.getStatus() == null) {
            return "it has no status";
        }
        if (pod.getStatus().getMessage() != null) {
            return pod.getStatus().getMessage();
        }
        String waiting = waiting(pod)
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
