package io.davit.operator.runtime;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A kind for tests that need no special one. The label {@code for} selects the operator. */
@Group("example.com")
@Version("v1")
public class Item extends CustomResource<Item.Spec, Item.Status> implements Namespaced {

    public record Spec(@Nullable String value) {}

    public record Status(String note, @Nullable List<Condition> conditions) {}

    String value() {
        return String.valueOf(getSpec().value());
    }
}
