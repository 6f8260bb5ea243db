package io.davit.test.broken;

import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;

@Group("shop.davit.test")
@Version("v1")
public class Order extends CustomResource<Order.Spec, Order.Status> implements Namespaced {

    private static final long serialVersionUID = 1;

    public record Spec(String item) {}

    public record Status(String state) {}

    String name() {
        return getMetadata().getName();
    }
}
