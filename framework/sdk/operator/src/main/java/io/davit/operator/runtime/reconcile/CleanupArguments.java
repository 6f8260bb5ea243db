package io.davit.operator.runtime.reconcile;

import io.davit.operator.cache.Key;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.leaderelection.NotLeadingException;
import io.davit.operator.runtime.state.StateRecord;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Resolves the arguments of a {@code @Cleanup} method from live objects, stored copies and stored results. */
final class CleanupArguments<P extends HasMetadata> {
    private final ExternalCleanup<P> externalCleanup;
    private final OperatorContext<P> operator;
    private final P resource;
    private final Step cleanupStep;
    private final Map<String, List<?>> resultsByMethod = new HashMap<>();

    CleanupArguments(ExternalCleanup<P> externalCleanup, P resource, Step cleanupStep) {
        this.externalCleanup = externalCleanup;
        this.operator = externalCleanup.operator();
        this.resource = resource;
        this.cleanupStep = cleanupStep;
    }

    Object[] resolve() throws Exception {
        collectInputResults(cleanupStep);
        return new ArgumentResolver(
                        operator,
                        resource,
                        externalCleanup.now(),
                        Map.of(),
                        name -> resultsByMethod.getOrDefault(name, List.of()))
                .resolve(cleanupStep);
    }

    private void collectInputResults(Step step) throws Exception {
        for (String name : step.inputStepNames().toList()) {
            if (!resultsByMethod.containsKey(name)) {
                resultsByMethod.put(name, findResults(operator.plan().step(name)));
            }
        }
    }

    private List<?> findResults(Step step) throws Exception {
        CleanupCopies<P> copies =
                new CleanupCopies<>(operator, externalCleanup.externalState().store());
        return switch (step.role()) {
            case DESIRED ->
                copies.withSavedCopies(step, operator.dependentCaches().listDependents(Key.of(resource), step));
            case RELATED -> copies.withSavedCopies(step, resolveRelated(step));
            case EXTERNAL ->
                recoverExternalResult(step).<List<?>>map(DesiredObjects::asList).orElse(List.of());
            case TASK ->
                externalCleanup.externalState().taskMethodFor(step).latestResult(resource).stream()
                        .toList();
            default -> List.of();
        };
    }

    private List<?> resolveRelated(Step step) throws Exception {
        collectInputResults(step);
        try {
            Object references = operator.invoker().callForValue(step, resolveArguments(step));
            return switch (operator.relatedObjects()
                    .resolveReferences(
                            Key.of(resource),
                            step,
                            references,
                            operator.invoker().qualifiedName(step))) {
                case RelatedObjects.Resolution.Objects(var objects) -> objects;
                case RelatedObjects.Resolution.Missing missing -> missing.objects();
            };
        } catch (NotLeadingException | KubernetesClientException e) {
            throw e; // the object may exist
        } catch (Exception e) {
            return List.of(); // an object on the way to it is gone
        }
    }

    /**
     * Returns the method's last result. A call that left none may still have created something, so it is repeated,
     * unless the cleanup can find that by its idempotency key.
     */
    private Optional<Object> recoverExternalResult(Step step) throws Exception {
        ExternalMethod method = externalCleanup.externalState().externalMethodFor(step);
        Optional<Object> last = method.result().lastResult();
        if (last.isPresent() || !canRepeatCall(step)) {
            return last;
        }
        collectInputResults(step);
        Object[] arguments;
        try {
            arguments = resolveArguments(step);
        } catch (ArgumentResolver.UnresolvedArgumentException e) {
            operator.recordWarning(
                    resource,
                    "ResultMissing",
                    "the cleanup runs without the result of %s: %s".formatted(step.name(), e.getMessage()));
            return Optional.empty();
        }
        try {
            return Optional.of(method.callIfDue(
                    arguments, externalCleanup.now(), externalCleanup.problems(), externalCleanup.actions()));
        } catch (ArgumentResolver.UnresolvedArgumentException e) {
            if (method.result().wereArgumentsRejected()
                    && !operator.backgroundWork().isRunning(Key.of(resource), step)) {
                return method.result().lastResult();
            }
            externalCleanup.problems().add(e.problem());
            throw new ArgumentResolver.UnresolvedArgumentException(new Problem(
                    cleanupStep.name(),
                    Severity.WAITING,
                    "Waiting",
                    "waits for the result of %s; to skip the cleanup, set the annotation %s to Retain"
                            .formatted(step.name(), DeletionPolicy.DELETION_POLICY_ANNOTATION)));
        }
    }

    private boolean canRepeatCall(Step step) {
        StateRecord stored = externalCleanup.externalState().store().currentState();
        return stored.hasStarted(step.stateKey())
                && !stored.isCleanedUp(step.stateKey())
                && !step.runsInBackground()
                && !(cleanupStep.hasExternalIdentityParameter()
                        && cleanupStep.cleanupAnnotation().value().equals(step.name()));
    }

    private Object[] resolveArguments(Step step) throws Exception {
        Map<String, StepResult> results = new HashMap<>();
        resultsByMethod.forEach((name, objects) -> results.put(name, new StepResult.Objects(objects)));
        return new ArgumentResolver(operator, resource, externalCleanup.now(), results, any -> List.of()).resolve(step);
    }
}
