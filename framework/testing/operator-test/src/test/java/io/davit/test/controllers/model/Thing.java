package io.davit.test.controllers.model;

import io.davit.operator.Resources;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.Map;

/** A kind for tests that need no special one. The label {@code for} selects the operator. */
@Group("model.example.com")
@Version("v1")
public class Thing extends CustomResource<Thing.Spec, Thing.Status> implements Namespaced {

    public record Spec(String value) {}

    public record Status(String note) {}

    /** Returns a resource that is named after its operator. */
    static Thing of(String operator, String value) {
        return of(operator, operator, value);
    }

    static Thing of(String operator, String name, String value) {
        Thing thing = new Thing();
        thing.getMetadata().setName(name);
        thing.getMetadata().setLabels(Map.of("for", operator));
        thing.setSpec(new Spec(value));
        return thing;
    }

    static ConfigMap configMap(Object value) {
        return new ConfigMapBuilder().addToData("value", value.toString()).build();
    }

    String value() {
        return getSpec().value();
    }

    PodTemplateSpec podTemplate(String image) {
        return new PodTemplateSpecBuilder()
                .withNewMetadata()
                .withLabels(Resources.labels(this))
                .endMetadata()
                .withNewSpec()
                .addNewContainer()
                .withName("main")
                .withImage(image)
                .endContainer()
                .endSpec()
                .build();
    }
}
