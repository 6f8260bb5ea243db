package io.davit.generator.constraint;

import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import java.lang.annotation.Annotation;
import java.math.BigDecimal;
import java.util.List;

/**
 * The constraints of a field or of elements.
 *
 * <p>They become keywords of the schema, which every tool understands. One with a message of its own becomes a CEL rule instead, since only
 * rules have messages.
 */
public final class Constraints {

    private final List<Constraint> all;

    private Constraints(List<Constraint> all) {
        this.all = all;
    }

    /** Those among the annotations, whichever else there are. */
    public static Constraints of(Iterable<? extends Annotation> annotations) {
        return new Constraints(ConstraintReader.read(annotations));
    }

    /** Whether null is no value. */
    public boolean needValue() {
        return all.stream().anyMatch(each -> each.limit() instanceof Limit.Present);
    }

    /** Whether the value that Java gives a primitive field without one is refused. */
    public boolean refuseZero() {
        return all.stream().anyMatch(each -> switch (each.limit()) {
            case Limit.AtLeast(BigDecimal value, boolean inclusive) ->
                value.signum() > 0 || (value.signum() == 0 && !inclusive);
            case Limit.AtMost(BigDecimal value, boolean inclusive) ->
                value.signum() < 0 || (value.signum() == 0 && !inclusive);
            case Limit.Equal(boolean value) -> value;
            case Limit.Present() -> false;
            case Limit.Size size -> false;
            case Limit.Matches matches -> false;
            case Limit.Unchecked unchecked -> false;
        });
    }

    /**
     * Writes them into the schema of the value.
     *
     * @param rules whether rules are affordable there: the API server counts how often each can run
     * @return what the server will not check, each with the reason
     */
    public List<String> applyTo(JSONSchemaProps schema, boolean rules) {
        return all.stream()
                .flatMap(each -> new Keywords(schema, rules).add(each).stream())
                .toList();
    }
}
