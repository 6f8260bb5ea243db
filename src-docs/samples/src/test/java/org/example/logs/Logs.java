package org.example.logs;

import io.davit.operator.RbacRule;
import io.fabric8.kubernetes.client.KubernetesClient;
import org.springframework.stereotype.Component;

@RbacRule(resources = "pods/log", verbs = "get")
@Component
class Logs {

    private final KubernetesClient client;

    Logs(KubernetesClient client) {
        this.client = client;
    }

    /** Null for a pod that does not exist. */
    String of(String namespace, String pod) {
        return client.raw("/api/v1/namespaces/%s/pods/%s/log".formatted(namespace, pod));
    }
}
