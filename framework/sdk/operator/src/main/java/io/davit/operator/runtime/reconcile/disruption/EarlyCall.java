package io.davit.operator.runtime.reconcile.disruption;

import io.davit.operator.plan.Step;
import io.davit.operator.runtime.leaderelection.NotLeadingException;
import io.davit.operator.runtime.reconcile.dependent.DesiredRound;
import io.davit.operator.runtime.reconcile.step.ArgumentResolver;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.davit.operator.runtime.reconcile.step.Gates;
import io.davit.operator.runtime.reconcile.step.Permit;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A call of a guarded method before its inputs are ready. The method may rely on them, so its failure is not reported. */
public record EarlyCall(Arguments arguments, DesiredMembers result) {
    private static final Logger LOG = LoggerFactory.getLogger(EarlyCall.class);

    static Optional<EarlyCall> attempt(
            ArgumentResolver resolver, GuardedObjects guarded, Step step, StepScope scope, HasMetadata owner) {
        try {
            if (!(resolver.resolve(step, scope, Gates.WAIVED) instanceof Arguments resolved)) {
                return Optional.empty();
            }
            Arguments arguments = new Arguments(step, resolved.values(), Permit.UPDATE);
            return Optional.of(new EarlyCall(arguments, guarded.call(arguments, scope, owner, DesiredRound.ungated())));
        } catch (NotLeadingException e) {
            throw e;
        } catch (Exception e) {
            LOG.debug(
                    "{} cannot be called before its inputs are ready: {}",
                    step.name(),
                    e.getClass().getName());
            return Optional.empty();
        }
    }
}
