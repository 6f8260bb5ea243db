package io.davit.operator.runtime.reconcile;

import io.davit.operator.Now;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.Causes;
import io.davit.operator.runtime.event.CredentialRedactor;
import io.davit.operator.runtime.leaderelection.NotLeadingException;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Resolves the arguments of a {@code @Cleanup} method from whatever results still exist. */
final class CleanupArguments<P extends HasMetadata> {

    private static final Logger LOG = LoggerFactory.getLogger(CleanupArguments.class);

    private final OperatorContext<P> operator;
    private final P resource;
    private final Key key;
    private final Now now;

    CleanupArguments(OperatorContext<P> operator, P resource, Now now) {
        this.operator = operator;
        this.resource = resource;
        this.key = Key.of(resource);
        this.now = now;
    }

    Object[] of(Step cleanup) throws Exception {
        return new ArgumentResolver(operator, resource, now, Map.of(), this::present).of(cleanup);
    }

    private List<?> present(String method) {
        Step step = step(method);
        return switch (step.role()) {
            case DESIRED -> operator.own().of(key, step);
            case RELATED -> related(step);
            case PARTIAL -> List.of();
            default ->
                operator.external().last(key, method).or(() -> repeat(step)).map(ExternalResults.Call::value).stream()
                        .toList();
        };
    }

    private List<?> related(Step step) {
        try {
            Object named = operator.methods().call(step, arguments(step));
            if (named == null) {
                return List.of();
            }
            return switch (operator.related()
                    .find(key, step, named, operator.methods().describe(step))) {
                case RelatedObjects.Found.Objects(var objects) -> objects;
                case RelatedObjects.Found.Missing missing -> missing.others();
            };
        } catch (NotLeadingException | KubernetesClientException e) {
            throw e; // the object may exist
        } catch (Exception e) {
            // Arguments of a cleanup are best effort.
            return List.of();
        }
    }

    /**
     * Calls an {@code @External} method again if a restart lost its cached result. This is safe because the method must
     * be idempotent.
     */
    private Optional<ExternalResults.Call> repeat(Step external) {
        if (external.runsInBackground()) {
            return Optional.empty();
        }
        try {
            Object[] arguments = arguments(external);
            ExternalResults.Call call = new ExternalResults.Call(
                    ExternalResults.given(arguments), operator.methods().call(external, arguments), now.instant());
            operator.external().add(key, external.name(), call);
            return Optional.of(call);
        } catch (NotLeadingException e) {
            throw e;
        } catch (Exception e) {
            // A method that never succeeded must not block the deletion.
            LOG.warn(
                    "The cleanup of {} runs without the result of {}: {}",
                    key,
                    operator.methods().describe(external),
                    CredentialRedactor.redact(Causes.describe(e)));
            return Optional.empty();
        }
    }

    private Object[] arguments(Step step) throws Exception {
        Map<String, StepResult> results = new HashMap<>();
        step.takes().forEach(source -> results.put(source, result(source)));
        return new ArgumentResolver(operator, resource, now, results, unused -> List.of()).of(step);
    }

    private StepResult result(String method) {
        List<?> present = present(method);
        if (step(method).role() != Role.EXTERNAL) {
            return new StepResult.Objects(present);
        }
        return present.isEmpty()
                ? new StepResult.None(new Problem(method, Severity.WAITING, "Missing", "waits for " + method))
                : new StepResult.Value(present.getFirst());
    }

    private Step step(String method) {
        return operator.plan().step(method);
    }
}
