package io.davit.test.controllers.generated;

import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import org.jspecify.annotations.Nullable;

/** The resource of every generated operator. */
@Group("generated.example.com")
@Version("v1")
public class Sample extends CustomResource<Sample.Spec, Sample.Status> implements Namespaced {

    private static final long serialVersionUID = 1;

    /**
     * @param extra whether the optional objects are wanted
     * @param typo the method whose result is rejected
     * @param badImage the method whose image cannot be pulled
     * @param region the target, unless it is the first
     */
    public record Spec(
            int replicas,
            String version,
            boolean extra,
            @Nullable String typo,
            @Nullable String badImage,
            @Nullable String region) {
        /** The typo with which the resource cannot be deserialized. */
        static final String UNREADABLE = "unreadable";

        public Spec {
            if (UNREADABLE.equals(typo)) {
                throw new IllegalArgumentException("this typo cannot be read");
            }
        }
    }

    public record Status(String value) {}
}
