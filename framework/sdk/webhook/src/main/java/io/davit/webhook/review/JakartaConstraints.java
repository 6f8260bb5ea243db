package io.davit.webhook.review;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import jakarta.validation.Validator;
import java.util.List;

/**
 * Validates a custom resource's spec with Jakarta Validation, including constraints that a schema or CEL rule cannot
 * express.
 */
public record JakartaConstraints(Validator validator) implements ConstraintCheck {

    @Override
    public List<String> violations(HasMetadata object) {
        Object spec = object instanceof CustomResource<?, ?> resource ? resource.getSpec() : null;
        return spec == null
                ? List.of()
                : validator.validate(spec).stream()
                        .map(each -> "spec." + each.getPropertyPath() + ": " + each.getMessage())
                        .sorted()
                        .toList();
    }
}
