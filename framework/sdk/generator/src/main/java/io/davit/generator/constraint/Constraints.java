package io.davit.generator.constraint;

import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import java.lang.annotation.Annotation;
import java.math.BigDecimal;
import java.util.List;

/**
 * The constraints on a field or on container elements.
 *
 * <p>They become OpenAPI schema keywords, which every tool understands. A constraint with a custom message becomes a
 * CEL rule instead, because only rules have messages.
 */
public final class Constraints {

    private final List<Constraint> constraints;

    private Constraints(List<Constraint> constraints) {
        this.constraints = constraints;
    }

    /** Returns the constraints among the annotations, ignoring other annotations. */
    public static Constraints of(Iterable<? extends Annotation> annotations) {
        return new Constraints(ConstraintReader.read(annotations));
    }

    /** Returns whether an annotation is a constraint of Jakarta Validation, or a list of them. */
    public static boolean isBeanValidation(Annotation annotation) {
        return ConstraintReader.isBeanValidation(annotation.annotationType());
    }

    /** Returns whether the constraints reject null. */
    public boolean requiresValue() {
        return constraints.stream().anyMatch(each -> each.limit() instanceof Limit.Required);
    }

    /** Returns whether the constraints reject the default value of a primitive field. */
    public boolean rejectsZero() {
        return constraints.stream().anyMatch(each -> switch (each.limit()) {
            case Limit.Minimum(BigDecimal value, boolean inclusive) ->
                value.signum() > 0 || (value.signum() == 0 && !inclusive);
            case Limit.Maximum(BigDecimal value, boolean inclusive) ->
                value.signum() < 0 || (value.signum() == 0 && !inclusive);
            case Limit.BooleanConstant(boolean value) -> value;
            case Limit.Required() -> false;
            case Limit.Size size -> false;
            case Limit.RegexMatch matches -> false;
            case Limit.Unenforceable unchecked -> false;
        });
    }

    /**
     * Adds the constraints to the value's schema.
     *
     * @param allowsCelRules whether CEL rules fit the API server's cost budget at this location
     * @return the reason for each constraint that the API server cannot enforce
     */
    public List<String> applyTo(JSONSchemaProps schema, boolean allowsCelRules) {
        return constraints.stream()
                .flatMap(each -> new SchemaConstraintWriter(schema, allowsCelRules).applyConstraint(each).stream())
                .toList();
    }
}
