package io.davit.operator.runtime.reconcile.disruption;

import io.davit.operator.Disruption;
import io.davit.operator.plan.Input;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.DeepCopy;
import io.davit.operator.runtime.reconcile.call.BoundedCalls;
import io.davit.operator.runtime.reconcile.disruption.ProcedureEffects.Verdict;
import io.davit.operator.runtime.reconcile.observation.Observations;
import io.davit.operator.runtime.reconcile.step.ArgumentResolver;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.davit.operator.runtime.reconcile.step.Failure;
import io.davit.operator.runtime.reconcile.step.Gates;
import io.davit.operator.runtime.reconcile.step.MethodInvoker;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.Resolution;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Calls {@code @BeforeDisruption} and {@code @Join} methods. */
public record Guards(ArgumentResolver resolver, MethodInvoker invoker, BoundedCalls calls, ApiClient api) {

    /** The arguments of a call, or why there can be none. */
    private record Prepared(@Nullable Arguments arguments, Report obstacle) {}

    /** Returns why the method could not be called now, if that is so. */
    Optional<Verdict> findObstacle(Step step, StepScope scope, Gates gates) {
        Prepared prepared = prepare(step, scope, gates);
        if (prepared.arguments() == null) {
            return Optional.of(new Verdict(Verdict.Type.DEFERRED, prepared.obstacle()));
        }
        return calls.isPaused(scope.resource(), step)
                ? Optional.of(
                        new Verdict(Verdict.Type.HUNG, Failure.timeout(step).report()))
                : Optional.empty();
    }

    Verdict call(
            Step step,
            HasMetadata member,
            Disruption disruption,
            StepScope scope,
            Gates gates,
            Observations observations) {
        observations.refreshInputsOf(step);
        Prepared prepared = prepare(step, scope, gates);
        if (!(prepared.arguments() instanceof Arguments arguments)) {
            return new Verdict(Verdict.Type.DEFERRED, prepared.obstacle());
        }
        // Even a method that declines may have acted.
        observations.invalidate();
        return call(arguments
                .with(Input.MemberInput.class, DeepCopy.copy(api, member))
                .with(Input.DisruptionInput.class, disruption));
    }

    private Prepared prepare(Step step, StepScope scope, Gates gates) {
        try {
            return switch (resolver.resolve(step, scope, gates)) {
                case Arguments arguments -> new Prepared(arguments, Report.EMPTY);
                case Resolution.Blocked blocked -> new Prepared(null, Report.of(blocked.cause()));
            };
        } catch (Exception e) {
            return new Prepared(
                    null, Failure.of(scope.resource(), step.name(), e).report());
        }
    }

    private Verdict call(Arguments arguments) {
        BoundedCalls.Result result = calls.call(arguments, (call, given) -> invoker.callForValue(given));
        if (!(result.failure() instanceof Failure failure)) {
            return Verdict.PERMITTED;
        }
        Verdict.Type type = switch (failure.type()) {
            case WAITING, STALLED -> Verdict.Type.DEFERRED;
            case TIMEOUT -> Verdict.Type.HUNG;
            case ILLEGAL_ARGUMENT, ERROR -> Verdict.Type.FAILED;
        };
        return new Verdict(type, failure.report().and(result.next()));
    }
}
