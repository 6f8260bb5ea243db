package io.davit.copies.command;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Optional;

/** A temporary pod, which is deleted on close. */
public final class HelperPod implements AutoCloseable {

    private final KubernetesClient client;
    private final Pod pod;

    HelperPod(KubernetesClient client, Pod pod) {
        this.client = client;
        this.pod = pod;
    }

    public PodContainer container() {
        return ExecPods.container(pod, null);
    }

    /** Returns the user ID that the pod runs as; empty unless it was created to run as a user other than root. */
    Optional<Long> nonRootUser() {
        return Optional.ofNullable(pod.getSpec().getContainers().getFirst().getSecurityContext())
                .map(SecurityContext::getRunAsUser)
                .filter(uid -> uid != 0);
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
