package io.davit.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RestoreOrderTest {

    @Test
    void ordersEachKindAfterItsDependencies() {
        List<String> inOrder = List.of(
                "customresourcedefinitions.apiextensions.k8s.io",
                "namespaces",
                "storageclasses.storage.k8s.io",
                "persistentvolumes",
                "persistentvolumeclaims",
                "roles.rbac.authorization.k8s.io",
                "serviceaccounts",
                "rolebindings.rbac.authorization.k8s.io",
                "secrets",
                "configmaps",
                "limitranges",
                "networkpolicies.networking.k8s.io",
                "services",
                "pods",
                "replicasets.apps",
                "deployments.apps",
                "certificates.cert-manager.io",
                "horizontalpodautoscalers.autoscaling",
                "resourcequotas",
                "validatingwebhookconfigurations.admissionregistration.k8s.io");

        assertThat(inOrder.stream().map(RestoreOrder::stepOf)).isSorted().doesNotHaveDuplicates();
    }

    @Test
    void recognizesCustomResourcesInKubernetesGroups() {
        int custom = RestoreOrder.stepOf("boats.example.com");

        assertThat(Stream.of("gateways.gateway.networking.k8s.io", "verticalpodautoscalers.autoscaling.k8s.io")
                        .map(RestoreOrder::stepOf))
                .containsOnly(custom);
    }
}
