package io.davit.operator.plan;

import io.davit.operator.Check;
import io.davit.operator.Cleanup;
import io.davit.operator.Defaults;
import io.davit.operator.Desired;
import io.davit.operator.External;
import io.davit.operator.Related;
import io.davit.operator.Reported;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Optional;

/** The role of an operator method. Methods that do not depend on each other run in the order of these constants. */
public enum Role {
    DEFAULTS(Defaults.class),
    CHECK(Check.class),
    RELATED(Related.class),
    DESIRED(Desired.class),
    EXTERNAL(External.class),
    REPORTED(Reported.class),
    CLEANUP(Cleanup.class);

    private final Class<? extends Annotation> annotation;

    Role(Class<? extends Annotation> annotation) {
        this.annotation = annotation;
    }

    static Optional<Role> of(Method method) {
        return Arrays.stream(values())
                .filter(role -> method.isAnnotationPresent(role.annotation))
                .findFirst();
    }

    /** Returns whether other methods may take the result as a parameter. */
    boolean gives() {
        return this == RELATED || this == DESIRED || this == EXTERNAL;
    }
}
