package com.example.tenant;

import static io.davit.operator.Resources.name;

import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.RbacRule;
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

/** Creates a namespace for each of a tenant's stages, with a quota, administrators and network isolation. */
@Operator
@RbacRule(apiGroups = "rbac.authorization.k8s.io", resources = "clusterroles", resourceNames = "admin", verbs = "bind")
class Tenants {

    @Desired
    List<Namespace> namespaces(Tenant tenant) {
        return tenant.getSpec().stages().stream()
                .map(stage -> name(tenant, stage))
                .map(name -> new NamespaceBuilder().withNewMetadata().withName(name).endMetadata().build())
                .toList();
    }

    @Desired
    List<ResourceQuota> quotas(Tenant tenant, List<Namespace> namespaces) {
        return namespaces.stream().map(namespace -> new ResourceQuotaBuilder()
                .withNewMetadata().withNamespace(name(namespace)).endMetadata()
                .withNewSpec().withHard(tenant.getSpec().quota()).endSpec()
                .build()).toList();
    }

    @Desired
    List<RoleBinding> administrators(Tenant tenant, List<Namespace> namespaces) {
        var users = tenant.getSpec().administrators().stream()
                .map(user -> new Subject("rbac.authorization.k8s.io", "User", user, null))
                .toList();
        return namespaces.stream().map(namespace -> new RoleBindingBuilder()
                .withNewMetadata().withNamespace(name(namespace)).endMetadata()
                .withNewRoleRef("rbac.authorization.k8s.io", "ClusterRole", "admin")
                .withSubjects(users)
                .build()).toList();
    }

    /** Only pods of the same namespace may connect. */
    @Desired
    List<NetworkPolicy> isolation(Tenant tenant, List<Namespace> namespaces) {
        return namespaces.stream().map(namespace -> new NetworkPolicyBuilder()
                .withNewMetadata().withNamespace(name(namespace)).endMetadata()
                .withNewSpec()
                    .withNewPodSelector().endPodSelector()
                    .addNewIngress().addNewFrom().withNewPodSelector().endPodSelector().endFrom().endIngress()
                .endSpec()
                .build()).toList();
    }

    @Reported
    Tenant.Status status(Tenant tenant, List<Namespace> namespaces) {
        return new Tenant.Status(namespaces.stream().map(Resources::name).toList());
    }
}
