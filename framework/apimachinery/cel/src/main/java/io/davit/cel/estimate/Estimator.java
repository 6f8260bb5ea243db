package io.davit.cel.estimate;

import dev.cel.common.CelAbstractSyntaxTree;
import io.davit.cel.CostEstimate;
import io.davit.cel.Type;
import java.util.Map;

/**
 * Estimates what an expression may cost.
 *
 * @deprecated use {@link CostEstimator}
 */
@Deprecated
public final class Estimator {

    private Estimator() {}

    public static CostEstimate estimate(CelAbstractSyntaxTree ast, Map<String, Type> variables) {
        Range cost = CostEstimator.estimate(ast, variables);
        return new CostEstimate(cost.min(), cost.max());
    }
}
