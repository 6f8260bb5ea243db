package io.davit.copies.command;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Optional;

/** A pod that lives as long as this is open. */
public final class OwnPod implements AutoCloseable {

    private final KubernetesClient client;
    private final Pod pod;

    OwnPod(KubernetesClient client, Pod pod) {
        this.client = client;
        this.pod = pod;
    }

    public PodContainer place() {
        return Pods.place(pod, null);
    }

    /** Empty unless the pod was made to run as a user other than root. */
    Optional<Long> nonRootUser() {
        return Optional.ofNullable(pod.getSpec().getContainers().getFirst().getSecurityContext())
                .map(SecurityContext::getRunAsUser)
                .filter(uid -> uid != 0);
    }

    @Override
    public void close() {
        // Canceled work gets here interrupted, and the client would not wait for the request to be sent.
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
