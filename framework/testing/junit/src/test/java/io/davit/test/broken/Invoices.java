package io.davit.test.broken;

import io.davit.operator.RbacRule;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;

/** The objects that the operators create for an order. */
@RbacRule(
        resources = "configmaps",
        verbs = {"get", "list", "watch", "create", "patch"})
final class Invoices {

    private Invoices() {}

    static ConfigMap withName(String name, Order order) {
        return new ConfigMapBuilder(forOrder(order))
                .editMetadata()
                .withName(name)
                .endMetadata()
                .build();
    }

    /** Uses {@code generateName}. */
    static ConfigMap withGeneratedName(Order order) {
        return new ConfigMapBuilder(forOrder(order))
                .editMetadata()
                .withGenerateName(order.name() + "-")
                .endMetadata()
                .build();
    }

    private static ConfigMap forOrder(Order order) {
        return new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace(order.getMetadata().getNamespace())
                .withOwnerReferences(new OwnerReferenceBuilder()
                        .withApiVersion(order.getApiVersion())
                        .withKind(order.getKind())
                        .withName(order.name())
                        .withUid(order.getMetadata().getUid())
                        .build())
                .endMetadata()
                .addToData("item", order.getSpec().item())
                .build();
    }
}
