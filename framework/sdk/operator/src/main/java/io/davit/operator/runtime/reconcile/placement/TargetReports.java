package io.davit.operator.runtime.reconcile.placement;

import io.davit.operator.runtime.explain.Explanation.Action;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.status.Problem;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Tells in which target something has happened, because the names of objects do not. */
final class TargetReports {

    private TargetReports() {}

    /** @param targetOf returns the target of a method's objects, or null if they are not in one */
    static Report nameTargets(Report report, Function<@Nullable String, @Nullable String> targetOf) {
        List<Action> actions = report.actions().stream()
                .map(action -> targetOf.apply(action.method()) instanceof String target
                        ? new Action(
                                action.method(),
                                action.verb(),
                                action.object() + " in target " + target,
                                action.fields())
                        : action)
                .toList();
        UnaryOperator<Problem> named = problem -> targetOf.apply(problem.method()) instanceof String target
                ? problem.withMessage("in target " + target + ": " + problem.message())
                : problem;
        return new Report(
                actions,
                report.problems().stream().map(named).toList(),
                report.warnings().stream().map(named).toList(),
                report.requeue(),
                report.callRetryCount(),
                report.conflict());
    }
}
