package io.davit.generator.samples.tenant;

import static io.davit.operator.Resources.name;

import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Reported;
import io.davit.operator.Resources;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.ResourceQuotaBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import io.fabric8.kubernetes.api.model.rbac.Subject;
import java.util.List;

@Operator
class Tenants {

    @Desired
    List<Namespace> rooms(Tenant tenant) {
        return tenant.getSpec().stages().stream()
                .map(stage -> new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(name(tenant, stage))
                        .endMetadata()
                        .build())
                .toList();
    }

    @Desired
    List<ResourceQuota> quotas(Tenant tenant, List<Namespace> rooms) {
        return rooms.stream()
                .map(room -> new ResourceQuotaBuilder()
                        .withNewMetadata()
                        .withNamespace(name(room))
                        .endMetadata()
                        .withNewSpec()
                        .withHard(tenant.getSpec().quota())
                        .endSpec()
                        .build())
                .toList();
    }

    @Desired
    List<RoleBinding> admins(Tenant tenant, List<Namespace> rooms) {
        var admins = tenant.getSpec().admins().stream()
                .map(user -> new Subject("rbac.authorization.k8s.io", "User", user, null))
                .toList();
        return rooms.stream()
                .map(room -> new RoleBindingBuilder()
                        .withNewMetadata()
                        .withNamespace(name(room))
                        .endMetadata()
                        .withNewRoleRef("rbac.authorization.k8s.io", "ClusterRole", "admin")
                        .withSubjects(admins)
                        .build())
                .toList();
    }

    /** Allows ingress only from the same namespace. */
    @Desired
    List<NetworkPolicy> walls(Tenant tenant, List<Namespace> rooms) {
        return rooms.stream()
                .map(room -> new NetworkPolicyBuilder()
                        .withNewMetadata()
                        .withNamespace(name(room))
                        .endMetadata()
                        .withNewSpec()
                        .withNewPodSelector()
                        .endPodSelector()
                        .addNewIngress()
                        .addNewFrom()
                        .withNewPodSelector()
                        .endPodSelector()
                        .endFrom()
                        .endIngress()
                        .endSpec()
                        .build())
                .toList();
    }

    @Reported
    Tenant.Status status(Tenant tenant, List<Namespace> rooms) {
        return new Tenant.Status(rooms.stream().map(Resources::name).toList());
    }
}
