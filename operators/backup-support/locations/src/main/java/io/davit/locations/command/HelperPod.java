package io.davit.locations.command;

import io.davit.locations.BackupException;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientTimeoutException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A temporary pod, which is deleted on close. */
public final class HelperPod implements AutoCloseable {

    static final String OOM_KILLED_REASON = "OOMKilled";

    private static final int STATUS_UPDATE_TIMEOUT_SECONDS = 10;

    private final KubernetesClient client;
    private final Pod pod;

    HelperPod(KubernetesClient client, Pod pod) {
        this.client = client;
        this.pod = pod;
    }

    public PodContainer container() {
        return ExecPods.resolveContainer(pod, HelperPodSpecs.CONTAINER_NAME);
    }

    public String podIp() {
        return client.resource(pod)
                .waitUntilCondition(
                        now -> now != null && now.getStatus().getPodIP() != null,
                        STATUS_UPDATE_TIMEOUT_SECONDS,
                        TimeUnit.SECONDS)
                .getStatus()
                .getPodIP();
    }

    public String nodeName() {
        return pod.getSpec().getNodeName();
    }

    /** Returns whether the pod was deleted, evicted or killed. Waits briefly, because its status lags behind. */
    boolean isDeletedOrTerminated() {
        try {
            Pod last = client.resource(pod)
                    .waitUntilCondition(
                            now -> now == null || now.isMarkedForDeletion() || !HelperPodStarter.isRunning(now),
                            STATUS_UPDATE_TIMEOUT_SECONDS,
                            TimeUnit.SECONDS);
            if (last != null && last.getStatus().getContainerStatuses().stream().anyMatch(HelperPod::isOomKilled)) {
                throw new BackupException(
                        OOM_KILLED_REASON,
                        container() + " ran out of memory: raise dataMover.resources.limits.memory in the chart");
            }
            return true;
        } catch (KubernetesClientTimeoutException e) {
            return false;
        }
    }

    private static boolean isOomKilled(ContainerStatus status) {
        return Optional.ofNullable(status.getState())
                .map(ContainerState::getTerminated)
                .filter(end -> OOM_KILLED_REASON.equals(end.getReason()))
                .isPresent();
    }

    /** Returns the user ID that the pod runs as; empty unless it was created to run as a user other than root. */
    Optional<Long> nonRootUid() {
        return helperContainer()
                .map(Container::getSecurityContext)
                .map(SecurityContext::getRunAsUser)
                .or(() ->
                        Optional.ofNullable(pod.getSpec().getSecurityContext()).map(PodSecurityContext::getRunAsUser))
                .filter(uid -> uid != 0);
    }

    /** Returns the resource limits after admission. */
    Map<String, Quantity> limits() {
        return helperContainer()
                .map(Container::getResources)
                .map(ResourceRequirements::getLimits)
                .orElse(Map.of());
    }

    private Optional<Container> helperContainer() {
        return pod.getSpec().getContainers().stream()
                .filter(container -> container.getName().equals(HelperPodSpecs.CONTAINER_NAME))
                .findFirst();
    }

    @Override
    public void close() {
        // Canceled work arrives here interrupted, and the client would then not wait for the request to be sent.
        boolean interrupted = Thread.interrupted();
        try {
            client.resource(pod).withGracePeriod(0).delete();
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
