package io.davit.schema.crd;

import io.davit.model.error.Cause;
import io.davit.model.error.FieldPath;
import java.util.List;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Checks the CEL rules in {@code x-kubernetes-validations}. The implementation is elsewhere, since this module does not know CEL. */
public interface RuleChecker {

    /** A checker that accepts all rules. */
    RuleChecker NONE = new RuleChecker() {
        @Override
        public List<Cause> rules(FieldPath path, ObjectNode schema, boolean eachMayCost, Predicate<FieldPath> inOrder) {
            return List.of();
        }

        @Override
        public Defaults defaults() {
            return (path, value, schema, root) -> List.of();
        }
    };

    /**
     * Returns the compile and cost errors of a structural schema's rules.
     *
     * @param eachMayCost whether to skip the per-rule cost limit, as for a previously accepted schema
     * @param inOrder tests whether a schema and its descendants are well-formed; otherwise their rules are skipped
     */
    List<Cause> rules(FieldPath path, ObjectNode schema, boolean eachMayCost, Predicate<FieldPath> inOrder);

    /** Returns a checker for the defaults of one schema, which share a cost budget. */
    Defaults defaults();

    /** Evaluates rules against default values. */
    interface Defaults {

        /** Evaluates a schema's rules against its default. {@code root} is true for the schema of a resource. */
        List<Cause> check(FieldPath path, JsonNode value, ObjectNode schema, boolean root);
    }
}
