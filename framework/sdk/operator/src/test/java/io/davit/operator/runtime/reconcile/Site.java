package io.davit.operator.runtime.reconcile;

import io.davit.operator.Template;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The resource of a {@link SteppedOperator}. */
@Group("example.com")
@Version("v1")
public class Site extends CustomResource<Site.Spec, Site.Status> implements Namespaced {

    /** The CRD accepts it, but the class does not. */
    public static final String UNREADABLE_IMAGE = "unreadable";

    public record Spec(String image, int replicas, String note) {
        public Spec {
            if (UNREADABLE_IMAGE.equals(image)) {
                throw new IllegalArgumentException("the image cannot be read");
            }
        }
    }

    public record Status(@Nullable String note, @Nullable List<Condition> conditions) {}

    /** Returns a pod's spec in YAML's flow style, with the given further fields. */
    public String podSpec(String fields) {
        return "{containers: [{name: main, image: '%s'}], %s}"
                .formatted(getSpec().image(), fields);
    }

    /** Returns a workload whose pods have the label {@code app}, with the given further fields in their spec. */
    public <T extends HasMetadata> T workload(Class<T> kind, String podFields) {
        return Template.of("""
                        spec:
                          replicas: %d
                          selector: {matchLabels: {app: '%2$s'}}
                          template: {metadata: {labels: {app: '%2$s'}}, spec: %3$s}
                        """.formatted(getSpec().replicas(), getMetadata().getName(), podSpec(podFields)))
                .as(kind);
    }
}
