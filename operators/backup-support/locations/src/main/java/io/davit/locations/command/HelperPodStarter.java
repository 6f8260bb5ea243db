package io.davit.locations.command;

import io.davit.locations.BackupException;
import io.davit.locations.CapacityException;
import io.davit.locations.Disruptions;
import io.davit.locations.FailureCause;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.KubernetesClientTimeoutException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Takes one helper pod through admission, scheduling and startup. */
final class HelperPodStarter {

    /** The status codes with which admission plugins, policies and webhooks reject a request. */
    private static final Set<Integer> REJECTION_CODES = Set.of(400, 403, 422);

    private static final Set<String> IMAGE_REASONS =
            Set.of("ErrImagePull", "ImagePullBackOff", "ErrImageNeverPull", "InvalidImageName", "ImageInspectError");

    /** Long enough for the kubelet to retry a failed pull. */
    private static final Duration STUCK_TIMEOUT = Duration.ofSeconds(45);

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(15);

    private final KubernetesClient client;
    private final Supplier<RejectedPodAdjuster> adjusterFactory;
    private final Duration timeout;

    HelperPodStarter(KubernetesClient client, Supplier<RejectedPodAdjuster> adjusterFactory, Duration timeout) {
        this.client = client;
        this.adjusterFactory = adjusterFactory;
        this.timeout = timeout;
    }

    /** Returns whether the namespace admits the pod and assigns it a user, using a dry run. */
    static boolean isUserAssignedByAdmission(KubernetesClient client, Pod pod) {
        try {
            return new HelperPod(client, client.resource(pod).dryRun().create())
                    .nonRootUid()
                    .isPresent();
        } catch (KubernetesClientException e) {
            if (!REJECTION_CODES.contains(e.getCode())) {
                throw e;
            }
            return false;
        }
    }

    /** @param allowAnyNode whether to tolerate all taints if no other node fits, as for a local volume on a cordoned node */
    HelperPod start(Pod desired, boolean allowAnyNode) {
        Pod created = create(desired);
        Pod pod = null;
        try {
            pod = awaitUsable(created, allowAnyNode);
        } finally {
            if (pod == null || !isUsable(pod)) {
                new HelperPod(client, created).close();
            }
        }
        PodContainer name = ExecPods.resolveContainer(created, null);
        if (pod == null || pod.isMarkedForDeletion()) {
            throw new BackupException(Disruptions.DISRUPTED_REASON, name + " was deleted before it started");
        }
        if (isUsable(pod)) {
            return new HelperPod(client, pod);
        }
        if (allowAnyNode && isBlockedByTaints(pod)) {
            Pod tolerant = new PodBuilder(desired).build();
            PodPlacement.tolerateAll(tolerant.getSpec());
            return start(tolerant, false);
        }
        // The scheduler can choose another node than one that has died or has rejected the pod.
        boolean nodeFailed = !PodPlacement.toleratesAll(desired.getSpec())
                && pod.getSpec().getNodeName() != null
                && (containerStatuses(pod).findAny().isEmpty()
                        || pod.getStatus().getReason() != null);
        String message = name + " did not start: " + pendingReason(pod) + imagePullHint(pod);
        if (nodeFailed) {
            throw new BackupException(Disruptions.DISRUPTED_REASON, message);
        }
        throw isStuck(pod)
                ? new BackupException("PodNotStarted", message)
                : new CapacityException(CapacityException.Limit.NODES, "PodNotStarted", message);
    }

    private Pod create(Pod desired) {
        long end = System.nanoTime() + timeout.toNanos();
        RejectedPodAdjuster admission = adjusterFactory.get();
        Pod pod = desired;
        while (true) {
            try {
                return client.resource(pod).create();
            } catch (KubernetesClientException e) {
                String message = FailureCause.describe(e);
                boolean temporary = RejectedPodAdjuster.isTransientRejection(message);
                if (temporary && System.nanoTime() < end) {
                    ExecPods.sleepPollInterval();
                } else if (temporary
                        || !REJECTION_CODES.contains(e.getCode())
                        || message.contains("cannot create resource")
                        || message.contains("is being terminated")) {
                    throw e;
                } else {
                    pod = admission.adjustAfterRejection(pod, message);
                }
            }
        }
    }

    /** Waits until the pod is usable or is not expected to become so, and returns its latest state; null if it is gone. */
    private @Nullable Pod awaitUsable(Pod created, boolean allowAnyNode) {
        long start = System.nanoTime();
        while (true) {
            try {
                return client.resource(created)
                        .waitUntilCondition(
                                pod -> pod == null || isUsable(pod) || ExecPods.isTerminated(pod),
                                Math.min(timeout.toMillis(), CHECK_INTERVAL.toMillis()),
                                TimeUnit.MILLISECONDS);
            } catch (KubernetesClientTimeoutException e) {
                Pod pod = client.resource(created).get();
                long waited = System.nanoTime() - start;
                if (pod == null
                        || waited >= timeout.toNanos()
                        || (waited >= STUCK_TIMEOUT.toNanos() && isStuck(pod))
                        || (allowAnyNode && isBlockedByTaints(pod))) {
                    return pod;
                }
            }
        }
    }

    /** A data mover needs only its own container. Other commands may need an injected proxy to reach their server. */
    private static boolean isUsable(Pod pod) {
        return !pod.isMarkedForDeletion()
                && isRunning(pod)
                && (pod.getSpec().getVolumes().stream().anyMatch(volume -> volume.getPersistentVolumeClaim() != null)
                        || containerStatuses(pod).allMatch(status -> Boolean.TRUE.equals(status.getReady())));
    }

    static boolean isRunning(Pod pod) {
        return !ExecPods.isTerminated(pod)
                && containerStatuses(pod)
                        .anyMatch(status -> status.getName().equals(HelperPodSpecs.CONTAINER_NAME)
                                && status.getState() != null
                                && status.getState().getRunning() != null);
    }

    private static boolean isBlockedByTaints(Pod pod) {
        return pod.getSpec().getNodeName() == null
                && Stream.of("taint", "were unschedulable").anyMatch(pendingReason(pod)::contains);
    }

    private static boolean isStuck(Pod pod) {
        return lacksImage(pod)
                || waitingStates(pod).anyMatch(state -> "CreateContainerConfigError".equals(state.getReason()));
    }

    private static boolean lacksImage(Pod pod) {
        return waitingStates(pod).anyMatch(state -> IMAGE_REASONS.contains(String.valueOf(state.getReason())));
    }

    private static Stream<ContainerStatus> containerStatuses(Pod pod) {
        return Stream.ofNullable(pod.getStatus()).flatMap(status -> status.getContainerStatuses().stream());
    }

    private static Stream<ContainerStateWaiting> waitingStates(Pod pod) {
        return containerStatuses(pod)
                .flatMap(status -> Optional.ofNullable(status.getState()).map(ContainerState::getWaiting).stream());
    }

    private static String imagePullHint(Pod pod) {
        return lacksImage(pod)
                ? ". Check that the registry has the image, and that its pull secret exists in namespace "
                        + pod.getMetadata().getNamespace()
                : "";
    }

    private static String pendingReason(Pod pod) {
        if (pod.getStatus() == null) {
            return "it has no status";
        }
        if (pod.getStatus().getMessage() != null) {
            return pod.getStatus().getMessage();
        }
        String waiting = waitingStates(pod)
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
