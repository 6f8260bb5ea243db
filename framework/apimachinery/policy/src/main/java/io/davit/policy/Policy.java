package io.davit.policy;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The common parts of validating and mutating policies. */
public sealed interface Policy permits ValidatingPolicy, MutatingPolicy {

    String name();

    MatchConstraints matchConstraints();

    /** Returns the parameter kind, or null if the policy has no parameters. */
    @Nullable
    ParamKind paramKind();

    /** Returns whether the {@code failurePolicy} is {@code Ignore}. */
    boolean ignoresFailures();

    /** Returns the variables by name, in declaration order. */
    Map<String, PolicyExpression> variables();

    /** Returns the match conditions. */
    List<PolicyExpression> matchConditions();
}
