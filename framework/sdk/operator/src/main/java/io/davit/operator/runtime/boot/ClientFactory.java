package io.davit.operator.runtime.boot;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;

/** Creates Kubernetes clients with the serialization that operators need. */
interface ClientFactory {

    KubernetesClient createClient(Config config);
}
