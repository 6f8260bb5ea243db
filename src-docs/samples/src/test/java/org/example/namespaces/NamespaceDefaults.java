package org.example.namespaces;

import static io.davit.operator.Resources.name;

import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Ref;
import io.davit.operator.Related;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;

/** Gives each team's namespace a NetworkPolicy and a copy of a pull secret. */
@Operator(name = "namespace-defaults", selector = "example.com/team")
class NamespaceDefaults {

    @Desired NetworkPolicy defaultDeny(Namespace namespace) {
        return new NetworkPolicyBuilder()
                .withNewMetadata().withNamespace(name(namespace)).withName("default-deny").endMetadata()
                .withNewSpec().withNewPodSelector().endPodSelector().withPolicyTypes("Ingress").endSpec()
                .build();
    }

    @Related Ref<Secret> source(Namespace namespace) {
        return Ref.to("default", "registry-source");
    }

    @Desired Secret pullSecret(Namespace namespace, Secret source) {
        return new SecretBuilder()
                .withNewMetadata().withNamespace(name(namespace)).withName("registry").endMetadata()
                .withType(source.getType()).withData(source.getData())
                .build();
    }
}
