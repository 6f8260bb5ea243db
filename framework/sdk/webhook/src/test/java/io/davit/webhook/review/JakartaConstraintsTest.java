package io.davit.webhook.review;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.webhook.Boat;
import jakarta.validation.Validation;
import jakarta.validation.ValidatorFactory;
import org.hibernate.validator.messageinterpolation.ParameterMessageInterpolator;
import org.junit.jupiter.api.Test;

class JakartaConstraintsTest {

    @Test
    void formatsFieldPathsLikeTheApiServer() {
        Boat boat = new Boat();
        try (ValidatorFactory validators = Validation.byDefaultProvider()
                .configure()
                .messageInterpolator(new ParameterMessageInterpolator())
                .buildValidatorFactory()) {
            ConstraintCheck constraints = new JakartaConstraints(validators.getValidator());
            assertThat(constraints.violations(boat)).isEmpty();
            boat.setSpec(new Boat.Spec("", null, null, null));
            assertThat(constraints.violations(boat)).containsExactly("spec.name: must not be blank");
        }
    }
}
