package io.davit.webhook.review;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;

/** Validates an object against the constraints on its class. */
@FunctionalInterface
public interface ConstraintCheck {

    /** Returns one message per invalid field, such as {@code spec.html: must not be blank}. */
    List<String> violations(HasMetadata object);

    /** Returns a no-op for applications without a validator. The API server still enforces the schema and CEL rules. */
    static ConstraintCheck none() {
        return object -> List.of();
    }
}
