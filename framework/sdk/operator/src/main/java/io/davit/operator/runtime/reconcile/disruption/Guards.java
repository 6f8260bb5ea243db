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
import io.davit.operator.runtime.reconcile.step.MethodInvoker;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.Resolution;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.fabric8.kubernetes.api.model.HasMetadata;

/** Calls {@code @BeforeDisruption} and {@code @Join} methods. */
public record Guards(ArgumentResolver resolver, MethodInvoker invoker, BoundedCalls calls, ApiClient api) {

    Verdict call(Step step, HasMetadata member, Disruption disruption, StepScope scope, Observations observations) {
        observations.refreshInputsOf(step);
        Resolution resolution;
        try {
            resolution = resolver.resolve(step, scope);
        } catch (Exception e) {
            return new Verdict(
                    Verdict.Type.DEFERRED,
                    Failure.of(scope.resource(), step.name(), e).report());
        }
        return switch (resolution) {
            case Resolution.Blocked blocked -> new Verdict(Verdict.Type.DEFERRED, Report.of(blocked.cause()));
            case Arguments arguments -> {
                // Even a method that declines may have acted.
                observations.invalidate();
                yield call(arguments
                        .with(Input.MemberInput.class, DeepCopy.copy(api, member))
                        .with(Input.DisruptionInput.class, disruption));
            }
        };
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
