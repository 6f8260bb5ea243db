package io.davit.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A MutatingAdmissionPolicy with compiled expressions.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/mutating-admission-policy/">Mutating Admission Policy</a>
 */
public record MutatingPolicy(
        String name,
        MatchConstraints matchConstraints,
        @Nullable ParamKind paramKind,
        boolean ignoresFailures,
        boolean reinvokeIfNeeded,
        Map<String, PolicyExpression> variables,
        List<PolicyExpression> matchConditions,
        List<Mutation> mutations)
        implements Policy {

    /** One change, computed by an expression. */
    public sealed interface Mutation {

        PolicyExpression expression();

        /** The expression evaluates to an apply configuration, which is merged into the object. */
        record Apply(PolicyExpression expression) implements Mutation {}

        /** The expression evaluates to JSON Patch operations. */
        record Patch(PolicyExpression expression) implements Mutation {}
    }

    public static MutatingPolicy of(ObjectNode object) {
        JsonNode spec = object.path("spec");
        ParamKind params = ParamKind.of(spec.path("paramKind"));
        PolicyCompiler expressions = PolicyCompiler.forMutatingPolicy(params != null);
        Map<String, PolicyExpression> variables = ValidatingPolicy.compileVariables(spec, expressions);
        return new MutatingPolicy(
                object.path("metadata").path("name").asString(""),
                MatchConstraints.of(spec.path("matchConstraints")),
                params,
                spec.path("failurePolicy").asString("").equals("Ignore"),
                spec.path("reinvocationPolicy").asString("").equals("IfNeeded"),
                variables,
                ValidatingPolicy.compileMatchConditions(spec, expressions),
                compileMutations(spec, expressions));
    }

    public MutatingPolicy withVariables(Map<String, PolicyExpression> newVariables) {
        return new MutatingPolicy(
                name,
                matchConstraints,
                paramKind,
                ignoresFailures,
                reinvokeIfNeeded,
                newVariables,
                matchConditions,
                mutations);
    }

    private static List<Mutation> compileMutations(JsonNode spec, PolicyCompiler expressions) {
        List<Mutation> mutations = new ArrayList<>();
        for (JsonNode each : spec.path("mutations")) {
            if (each.path("patchType").asString("").equals("JSONPatch")) {
                mutations.add(new Mutation.Patch(expressions.compileJsonPatch(expressionOf(each.path("jsonPatch")))));
            } else {
                mutations.add(new Mutation.Apply(
                        expressions.compileApplyConfiguration(expressionOf(each.path("applyConfiguration")))));
            }
        }
        return mutations;
    }

    private static String expressionOf(JsonNode patch) {
        return patch.path("expression").asString("");
    }
}
