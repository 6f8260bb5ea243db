package io.davit.webhook.registration;

import io.fabric8.kubernetes.api.model.admissionregistration.v1.WebhookClientConfig;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.WebhookClientConfigBuilder;
import java.util.List;

/** Where the API server reaches the webhooks. */
public sealed interface WebhookLocation {

    /**
     * A Service of the cluster.
     *
     * @param pod the name of this replica
     */
    record InCluster(String namespace, String service, int port, String pod) implements WebhookLocation {}

    /** This process, running outside the cluster. */
    record OutOfCluster(String host, int port) implements WebhookLocation {}

    /** Returns the hosts that the serving certificate must cover. */
    default List<String> hosts() {
        return switch (this) {
            case InCluster inCluster -> List.of(inCluster.service() + "." + inCluster.namespace() + ".svc");
            case OutOfCluster outOfCluster -> List.of(outOfCluster.host());
        };
    }

    /**
     * Returns the {@code clientConfig} for a webhook.
     *
     * @param path such as {@code /convert}
     * @param caBundle the base64-encoded PEM CA bundle
     */
    default WebhookClientConfig clientConfig(String path, String caBundle) {
        WebhookClientConfigBuilder config = new WebhookClientConfigBuilder().withCaBundle(caBundle);
        return switch (this) {
            case InCluster(String namespace, String service, int port, String ignored) ->
                config.withNewService()
                        .withNamespace(namespace)
                        .withName(service)
                        .withPath(path)
                        .withPort(port)
                        .endService()
                        .build();
            case OutOfCluster(String host, int port) ->
                config.withUrl("https://%s:%d%s".formatted(host.contains(":") ? "[" + host + "]" : host, port, path))
                        .build();
        };
    }
}
