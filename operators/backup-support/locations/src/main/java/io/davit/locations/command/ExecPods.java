package io.davit.locations.command;

import io.davit.locations.AccessChecker;
import io.davit.locations.BackupException;
import io.davit.operator.client.LabelSelectors;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimVolumeSource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds pods to run commands in, and starts helper pods. */
public final class ExecPods {

    /** Marks helper pods, which exist only for the duration of a command. */
    public static final String HELPER_LABEL = "davit.io/backup-pod";

    /** Identifies the run or restore that a helper pod belongs to. */
    private static final String OWNER_LABEL = "davit.io/backup-pod-owner";

    /** Identifies the resource that a helper pod was started for, as {@code KIND/NAMESPACE/NAME}. */
    private static final String REQUESTER_ANNOTATION = "davit.io/backup-pod-requester";

    static final String DEFAULT_CONTAINER_ANNOTATION = "kubectl.kubernetes.io/default-container";

    /** The operator's CPU architecture, as in the label {@code kubernetes.io/arch}. */
    private static final String OPERATOR_ARCHITECTURE =
            System.getProperty("os.arch").replace("aarch64", "arm64").replace("x86_64", "amd64");

    /** The resource that pods are started for. */
    public record Requester(String kind, String namespace, String name) {}

    private final KubernetesClient client;
    private final AccessChecker accessChecker;
    private final String ownerId;
    private final @Nullable Requester requester;
    private final DataMover dataMover;

    public ExecPods(KubernetesClient client) {
        this(client, UUID.randomUUID().toString());
    }

    public ExecPods(KubernetesClient client, String ownerId) {
        this(client, ownerId, null, DataMover.DEFAULT);
    }

    /**
     * @param ownerId identifies the work that pods are started for, across restarts of the operator
     * @param requester null if the work is not a resource of the cluster
     */
    public ExecPods(KubernetesClient client, String ownerId, @Nullable Requester requester, DataMover dataMover) {
        this.ownerId =
                UUID.nameUUIDFromBytes(ownerId.getBytes(StandardCharsets.UTF_8)).toString();
        this.client = client;
        this.accessChecker = new AccessChecker(client);
        this.requester = requester;
        this.dataMover = dataMover;
    }

    public DataMover dataMover() {
        return dataMover;
    }

    /**
     * Returns the first ready pod in name order.
     *
     * @param timeout how long to wait for one
     */
    public Pod awaitReadyPod(String namespace, LabelSelector selector, Duration timeout) {
        accessChecker.requireExecPermission(namespace);
        long end = System.nanoTime() + timeout.toNanos();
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
            sleepPollInterval();
        }
    }

    /** Returns whether the pod is a helper pod. A killed operator may have left one behind. */
    public static boolean isHelperPod(Pod pod) {
        Map<String, String> labels = pod.getMetadata().getLabels();
        return labels != null && labels.containsKey(HELPER_LABEL);
    }

    /** Returns the {@linkplain #isHelperPod helper pods} of all owners, in all namespaces. */
    public List<Pod> listHelperPods() {
        return client.pods().inAnyNamespace().withLabel(HELPER_LABEL).list().getItems();
    }

    public static Optional<Requester> findRequester(Pod pod) {
        return Optional.ofNullable(pod.getMetadata().getAnnotations())
                .map(annotations -> annotations.get(REQUESTER_ANNOTATION))
                .map(text -> text.split("/", -1))
                .filter(parts -> parts.length == 3)
                .map(parts -> new Requester(parts[0], parts[1], parts[2]));
    }

    /** Returns a scheduled pod that mounts the PVC; a {@linkplain #isHelperPod helper pod} only if there is no other. */
    public Optional<Pod> findPodUsingPvc(String namespace, String pvcName) {
        return findPodsMountingPvc(namespace, pvcName)
                .filter(pod -> pod.getSpec().getNodeName() != null)
                .min(Comparator.comparing(ExecPods::isHelperPod).thenComparing(pod -> !isReady(pod)));
    }

    /**
     * Returns a pod that mounts the PVC, or will as soon as it can start. Pods of this owner are ignored.
     *
     * @param timeout how long to wait for pods that are about to be deleted: terminating ones, and those of other
     *     backups and restores
     */
    public Optional<Pod> findBlockingPod(String namespace, String pvcName, Duration timeout) {
        long end = System.nanoTime() + timeout.toNanos();
        while (true) {
            Optional<Pod> found = findPodsMountingPvc(namespace, pvcName)
                    .filter(pod -> !isHelperPod(pod)
                            || !ownerId.equals(pod.getMetadata().getLabels().get(OWNER_LABEL)))
                    .min(Comparator.comparing(ExecPods::isHelperOrTerminating));
            if (found.filter(ExecPods::isHelperOrTerminating).isEmpty() || System.nanoTime() >= end) {
                return found;
            }
            sleepPollInterval();
        }
    }

    private static boolean isHelperOrTerminating(Pod pod) {
        return isHelperPod(pod) || pod.getMetadata().getDeletionTimestamp() != null;
    }

    private Stream<Pod> findPodsMountingPvc(String namespace, String pvcName) {
        return client.pods().inNamespace(namespace).list().getItems().stream()
                .filter(pod ->
                        !isTerminated(pod) && !volumeNamesForPvc(pod, pvcName).isEmpty());
    }

    /** Returns the names of the pod's volumes that refer to the PVC. */
    static List<String> volumeNamesForPvc(Pod pod, String pvcName) {
        return pod.getSpec().getVolumes().stream()
                .filter(volume -> findPvcName(pod, volume).equals(Optional.of(pvcName)))
                .map(Volume::getName)
                .toList();
    }

    /** Returns the names of the PVCs that the pod mounts. */
    public static Stream<String> pvcNames(Pod pod) {
        return pod.getSpec().getVolumes().stream().flatMap(volume -> findPvcName(pod, volume).stream());
    }

    /** Returns the PVC behind a volume of the pod, if it has one. */
    public static Optional<String> findPvcName(Pod pod, Volume volume) {
        return volume.getEphemeral() != null
                ? Optional.of(pod.getMetadata().getName() + "-" + volume.getName())
                : Optional.ofNullable(volume.getPersistentVolumeClaim())
                        .map(PersistentVolumeClaimVolumeSource::getClaimName);
    }

    /** Waits before the next poll. */
    public static void sleepPollInterval() {
        try {
            TimeUnit.MILLISECONDS.sleep(500);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BackupException("Interrupted", "interrupted while waiting for a pod", e);
        }
    }

    /**
     * @param container null for the one that kubectl uses: the annotated default container, or else the first
     */
    public static PodContainer resolveContainer(Pod pod, @Nullable String container) {
        return new PodContainer(
                pod.getMetadata().getNamespace(),
                pod.getMetadata().getName(),
                container == null ? defaultContainer(pod) : container);
    }

    private static String defaultContainer(Pod pod) {
        return Optional.ofNullable(pod.getMetadata().getAnnotations())
                .map(annotations -> annotations.get(DEFAULT_CONTAINER_ANNOTATION))
                .filter(name -> hasContainer(pod, name))
                .orElseGet(() -> pod.getSpec().getContainers().getFirst().getName());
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
    public HelperPod start(Pod desired, Duration timeout) {
        return start(desired, () -> new RejectedPodAdjuster(dataMover.resources(), null, _ -> false), true, timeout);
    }

    /**
     * Starts the pod and waits until commands can run in it. Closing the result deletes the pod.
     *
     * @param user the user to run as if the namespace rejects the pod as specified
     */
    public HelperPod start(Pod desired, @Nullable PodUser user, Duration timeout) {
        return start(desired, () -> newPodAdjuster(user), true, timeout);
    }

    /** Starts a pod whose node decides where a volume is provisioned, so it never resorts to a node that it does not tolerate. */
    public HelperPod startFirstVolumeConsumer(Pod desired, @Nullable PodUser user, Duration timeout) {
        return start(desired, () -> newPodAdjuster(user), false, timeout);
    }

    private RejectedPodAdjuster newPodAdjuster(@Nullable PodUser user) {
        return new RejectedPodAdjuster(
                dataMover.resources(), user, pod -> HelperPodStarter.isUserAssignedByAdmission(client, pod));
    }

    private HelperPod start(
            Pod desired, Supplier<RejectedPodAdjuster> adjusterFactory, boolean allowAnyNode, Duration timeout) {
        accessChecker.requireExecPermission(desired.getMetadata().getNamespace());
        client.pods()
                .inNamespace(desired.getMetadata().getNamespace())
                .withLabel(HELPER_LABEL)
                .withField("status.phase", "Failed")
                .delete();
        return new HelperPodStarter(client, adjusterFactory, timeout)
                .start(
                        customizeHelperPod(desired),
                        allowAnyNode && !desired.getSpec().getVolumes().isEmpty());
    }

    private Pod customizeHelperPod(Pod desired) {
        Pod pod = new PodBuilder(desired)
                .editMetadata()
                .addToLabels(OWNER_LABEL, ownerId)
                .addToAnnotations(
                        requester == null
                                ? Map.of()
                                : Map.of(
                                        REQUESTER_ANNOTATION,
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
                            .withRequests(dataMover.resources().getRequests())
                            .build());
        } else {
            if (dataMover.resticServer() != null) {
                HelperPodSpecs.addScratchVolume(pod);
            }
            pod.getSpec().getContainers().getFirst().setResources(dataMover.resources());
            pod.getSpec()
                    .setImagePullSecrets(Stream.concat(
                                    dataMover.imagePullSecrets().stream().map(LocalObjectReference::new),
                                    pod.getSpec().getImagePullSecrets().stream())
                            .distinct()
                            .toList());
        }
        if (pod.getSpec().getNodeName() != null) {
            PodPlacement.tolerateAll(pod.getSpec());
        } else if (pod.getSpec().getContainers().getFirst().getImage().equals(dataMover.image())) {
            // The image is built with the operator's, possibly for no other architecture.
            PodPlacement.addPreferredTerm(
                    pod.getSpec(),
                    PodPlacement.nodeSelectorTerm("kubernetes.io/arch", "In", List.of(OPERATOR_ARCHITECTURE)));
        }
        dataMover.template().applyTo(pod);
        return pod;
    }

    /** Deletes the pods that a killed operator started for the same owner, because they keep their volumes attached. */
    public void deleteLeftoverPods() {
        for (Pod pod : client.pods()
                .inAnyNamespace()
                .withLabel(OWNER_LABEL, ownerId)
                .list()
                .getItems()) {
            try {
                new HelperPod(client, pod).close();
            } catch (KubernetesClientException e) {
                // Any tenant can copy the label, also in a namespace where the operator may neither start nor delete
                // pods.
                if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
                    throw e;
                }
            }
        }
    }

    /** Like {@link #deleteLeftoverPods()}, for one namespace. */
    public void deleteLeftoverPods(String namespace) {
        delete(client.pods()
                .inNamespace(namespace)
                .withLabel(OWNER_LABEL, ownerId)
                .list()
                .getItems());
    }

    /** Like {@link #deleteLeftoverPods()}, for the data movers of one PVC. */
    public void deleteLeftoverPods(String namespace, String pvcName) {
        delete(client.pods().inNamespace(namespace).withLabel(OWNER_LABEL, ownerId).list().getItems().stream()
                .filter(pod -> pvcNames(pod).limit(1).anyMatch(pvcName::equals))
                .toList());
    }

    private void delete(List<Pod> pods) {
        pods.forEach(pod -> new HelperPod(client, pod).close());
    }

    static boolean isTerminated(Pod pod) {
        String phase = pod.getStatus() == null
                ? ""
                : Objects.requireNonNullElse(pod.getStatus().getPhase(), "");
        return phase.equals("Failed") || phase.equals("Succeeded");
    }
}
