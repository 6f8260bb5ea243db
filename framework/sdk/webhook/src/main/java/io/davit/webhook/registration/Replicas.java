package io.davit.webhook.registration;

import io.fabric8.kubernetes.api.model.discovery.v1.EndpointConditions;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds the replicas behind a Service. */
final class Replicas {

    private Replicas() {}

    /** Returns the {@linkplain #readyPods ready pods} other than this replica. */
    static Set<String> otherReadyPods(WebhookLocation.InCluster location, KubernetesClient client) {
        return readyPods(location.namespace(), location.service(), client).stream()
                .filter(pod -> !location.pod().equals(pod))
                .collect(Collectors.toSet());
    }

    /** Returns the names of the pods that are ready and not terminating. An endpoint that is not a pod has the empty name. */
    static Set<String> readyPods(String namespace, String service, KubernetesClient client) {
        return client
                .discovery()
                .v1()
                .endpointSlices()
                .inNamespace(namespace)
                .withLabel("kubernetes.io/service-name", service)
                .list()
                .getItems()
                .stream()
                .flatMap(slice -> slice.getEndpoints().stream())
                .filter(endpoint -> isReadyAndNotTerminating(endpoint.getConditions()))
                .map(endpoint -> endpoint.getTargetRef() == null
                        ? ""
                        : endpoint.getTargetRef().getName())
                .collect(Collectors.toSet());
    }

    /** With {@code publishNotReadyAddresses}, terminating pods are still reported as ready. */
    private static boolean isReadyAndNotTerminating(@Nullable EndpointConditions conditions) {
        return conditions == null
                || (!Boolean.FALSE.equals(conditions.getReady()) && !Boolean.TRUE.equals(conditions.getTerminating()));
    }
}
