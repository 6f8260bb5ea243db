package io.davit.operator.runtime.reconcile.step;

import io.davit.operator.Outcome;
import io.davit.operator.Problems;
import io.davit.operator.runtime.status.Problem;
import java.util.Optional;
import java.util.stream.Stream;

/** Creates the arguments for parameters of the types {@link Outcome} and {@link Problems}. */
final class Outcomes {
    private Outcomes() {}

    static Object success(Object value) {
        return new Outcome.Success<>(value);
    }

    static Object missing(StepResult.Absent absent, Optional<Object> others) {
        return new Outcome.Missing<>(absent.missing(), others);
    }

    static Problems problems(Report report) {
        return new Problems(Stream.concat(
                        report.problems().stream().map(each -> describe(each, severityOf(each))),
                        report.warnings().stream().map(each -> describe(each, Problems.Severity.WARNING)))
                .toList());
    }

    private static Problems.Severity severityOf(Problem problem) {
        return switch (problem.severity()) {
            case WAITING -> problem.fault() ? Problems.Severity.FAILED : Problems.Severity.WAITING;
            case FAILED -> Problems.Severity.FAILED;
            case STALLED -> Problems.Severity.STALLED;
        };
    }

    private static Problems.Problem describe(Problem problem, Problems.Severity severity) {
        return new Problems.Problem(severity, problem.reason(), problem.toString());
    }

    static Object without(Problem cause) {
        return switch (cause.severity()) {
            case WAITING -> new Outcome.Pending<>(cause.reason(), cause.message());
            case FAILED -> new Outcome.Failure<>(cause.reason(), cause.message(), false);
            case STALLED -> new Outcome.Failure<>(cause.reason(), cause.message(), true);
        };
    }
}
