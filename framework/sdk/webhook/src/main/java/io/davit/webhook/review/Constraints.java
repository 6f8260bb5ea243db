package io.davit.webhook.review;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;

/** What an object's own class demands of it. */
@FunctionalInterface
public interface Constraints {

    /** What is wrong, a line for each field such as {@code spec.html: must not be blank}; none if the object is valid. */
    List<String> violations(HasMetadata object);

    /** For applications without a validator: the API server checks what schemas and rules can say. */
    static Constraints none() {
        return object -> List.of();
    }
}
