package io.davit.policy;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The common parts of validating and mutating policies. */
public sealed interface Policy permits ValidatingPolicy, MutatingPolicy {

    String name();

    MatchConstraints constraint();

    /** Null when it takes no parameters. */
    @Nullable
    ParamKind params();

    /** Returns whether the {@code failurePolicy} is {@code Ignore}. */
    boolean ignoresFailures();

    /** By name, in the order in which they were declared. */
    Map<String, PolicyExpression> variables();

    /** Its match conditions. */
    List<PolicyExpression> conditions();
}
