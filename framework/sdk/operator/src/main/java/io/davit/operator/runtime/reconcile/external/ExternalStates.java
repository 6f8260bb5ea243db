package io.davit.operator.runtime.reconcile.external;

import io.davit.operator.Events;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.ExternalPlan;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.informer.InformerCache;
import io.davit.operator.runtime.reconcile.task.TaskNames;
import io.davit.operator.runtime.reconcile.task.UnknownTasks;
import io.davit.operator.runtime.state.CleanupLog;
import io.davit.operator.runtime.state.StateAnnotation;
import io.davit.operator.runtime.state.StateCondition;
import io.davit.operator.runtime.state.StateStore;
import io.davit.operator.runtime.status.StatusReader;
import io.davit.operator.runtime.workqueue.Backoff;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Creates the {@link ExternalState} of each of an operator's resources. */
public final class ExternalStates {
    private final OperatorPlan plan;
    private final ExternalPlan externalPlan;
    private final ApiClient api;
    private final StateAnnotation annotation;
    private final ExternalCalls calls;
    private final Events events;
    private final InformerCache<HasMetadata> resources;
    private final UnknownTasks unknownTasks;
    private final StateRules rules;
    private final StateProof proof;
    private final CleanedKeys cleanedKeys;
    private final Map<Step, ExternalTransitions> transitions;

    public ExternalStates(
            OperatorPlan plan,
            ApiClient api,
            StateAnnotation annotation,
            ExternalCalls calls,
            Events events,
            InformerCache<HasMetadata> resources,
            StatusReader statusReader,
            Backoff<?> backoff) {
        this.resources = resources;
        this.unknownTasks = new UnknownTasks(new TaskNames(plan), statusReader);
        this.rules = new StateRules(plan);
        this.proof = new StateProof(new StateCondition(annotation), rules, statusReader);
        this.plan = plan;
        this.externalPlan = new ExternalPlan(plan);
        this.cleanedKeys = new CleanedKeys(externalPlan.logsCleanups() ? new CleanupLog(api, annotation) : null);
        this.api = api;
        this.annotation = annotation;
        this.calls = calls;
        this.events = events;
        this.transitions = Stream.concat(plan.steps(Role.EXTERNAL), plan.steps(Role.CLEANUP))
                .collect(Collectors.toMap(
                        step -> step,
                        step -> new ExternalTransitions(step, calls.invoker().qualifiedName(step), backoff)));
    }

    public ExternalState create(HasMetadata resource) {
        Key key = Key.of(resource);
        StateStore store = new StateStore(api, annotation, this::canEncrypt, resource);
        return new ExternalState(
                externalPlan,
                annotation,
                store,
                new StateGuard(rules, new Remedies(annotation), store, unknownTasks),
                proof,
                cleanedKeys,
                events,
                new CleanupCopies(externalPlan, api, events, store),
                step -> new ExternalMethod(
                        Objects.requireNonNull(transitions.get(step)),
                        calls,
                        new ExternalResult(plan, externalPlan, step, store, api::lastRewind),
                        Spread.of(key, step.name())));
    }

    /** A second key would split the records between two Secrets, and keep a backup of the first from being restored. */
    private boolean canEncrypt() {
        // Another reconciliation may have created the key and a record during the scan.
        return annotation.keys().exist()
                || resources.keys().stream()
                        .flatMap(key -> resources.get(key).stream())
                        .allMatch(each -> annotation.keyNameOf(each).isEmpty())
                || annotation.keys().exist();
    }
}
