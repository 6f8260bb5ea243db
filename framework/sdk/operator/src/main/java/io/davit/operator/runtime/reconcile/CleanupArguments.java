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
    private final ExternalCleanup<P> context;
    private final OperatorContext<P> operator;
    private final P resource;
    private final Step cleanup;
    private final Map<String, List<?>> resultsByMethod = new HashMap<>();

    CleanupArguments(ExternalCleanup<P> context, P resource, Step cleanup) {
        this.context = context;
        this.operator = context.operator();
        this.resource = resource;
        this.cleanup = cleanup;
    }

    Object[] resolve() throws Exception {
        findInputs(cleanup);
        return new ArgumentResolver(
                        operator,
                        resource,
                        context.now(),
                        Map.of(),
                        name -> resultsByMethod.getOrDefault(name, List.of()))
                .resolve(cleanup);
    }

    private void findInputs(Step step) throws Exception {
        for (String name : step.inputNames().toList()) {
            if (!resultsByMethod.containsKey(name)) {
                resultsByMethod.put(name, findResults(operator.plan().step(name)));
            }
        }
    }

    private List<?> findResults(Step step) throws Exception {
        CleanupCopies<P> copies = new CleanupCopies<>(operator, context.state().store());
        return switch (step.role()) {
            case DESIRED -> copies.withSavedCopies(step, operator.dependents().listDependents(Key.of(resource), step));
            case RELATED -> copies.withSavedCopies(step, resolveRelated(step));
            case EXTERNAL ->
                lastExternalResult(step).<List<?>>map(DesiredObjects::asList).orElse(List.of());
            case TASK ->
                context.state().taskFor(step).latestResult(resource).stream().toList();
            default -> List.of();
        };
    }

    private List<?> resolveRelated(Step step) throws Exception {
        findInputs(step);
        try {
            Object references = operator.invoker().callForValue(step, resolveArguments(step));
            return switch (operator.related()
                    .find(Key.of(resource), step, references, operator.invoker().describe(step))) {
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
    private Optional<Object> lastExternalResult(Step step) throws Exception {
        ExternalMethod method = context.state().methodFor(step);
        Optional<Object> last = method.result().lastResult();
        if (last.isPresent() || !isRepeatable(step)) {
            return last;
        }
        findInputs(step);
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
            return Optional.of(method.call(arguments, context.now(), context.problems(), context.actions()));
        } catch (ArgumentResolver.UnresolvedArgumentException e) {
            if (method.result().isRejected() && !operator.background().isRunning(Key.of(resource), step)) {
                return method.result().lastResult();
            }
            context.problems().add(e.problem());
            throw new ArgumentResolver.UnresolvedArgumentException(new Problem(
                    cleanup.name(),
                    Severity.WAITING,
                    "Waiting",
                    "waits for the result of %s; to skip the cleanup, set the annotation %s to Retain"
                            .formatted(step.name(), DeletionPolicy.ANNOTATION)));
        }
    }

    private boolean isRepeatable(Step step) {
        StateRecord stored = context.state().store().get();
        return stored.hasStarted(step.storedName())
                && !stored.isUndone(step.storedName())
                && !step.runsInBackground()
                && !(cleanup.hasIdentityParameter() && cleanup.cleanup().value().equals(step.name()));
    }

    private Object[] resolveArguments(Step step) throws Exception {
        Map<String, StepResult> results = new HashMap<>();
        resultsByMethod.forEach((name, objects) -> results.put(name, new StepResult.Objects(objects)));
        return new ArgumentResolver(operator, resource, context.now(), results, any -> List.of()).resolve(step);
    }
}
