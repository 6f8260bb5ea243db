package io.davit.operator.runtime.boot;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;

/** Makes clients that read resources as operators need them. */
interface ClientFactory {

    KubernetesClient connect(Config config);
}
