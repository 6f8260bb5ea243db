package io.davit.operator.runtime.reconcile.dependent;

import io.davit.operator.cache.Key;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.apply.ApplyResult;
import io.davit.operator.runtime.apply.InvalidResultException;
import io.davit.operator.runtime.apply.PartialApplier;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.davit.operator.runtime.reconcile.step.Failure;
import io.davit.operator.runtime.reconcile.step.MethodInvoker;
import io.davit.operator.runtime.reconcile.step.Permit;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.StepOutcome;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Applies the fields that a {@code @Desired(partial = true)} method returns for the related objects that it takes. */
public record PartialObjects(OperatorPlan plan, MethodInvoker invoker, ApiClient api, PartialApplier applier) {

    private record Patch(HasMetadata live, HasMetadata fields) {}

    /** Returns the live objects after the change. A rejected object does not block the others. */
    public StepOutcome run(Arguments arguments, StepScope scope) throws Exception {
        if (!arguments.permit().allows(Permit.UPDATE)) {
            return findTargets(arguments, scope);
        }
        Step step = arguments.step();
        Key resource = Key.of(scope.resource());
        String component = step.desiredAnnotation().value();
        List<HasMetadata> live = new ArrayList<>();
        List<Report> reports = new ArrayList<>();
        Failure failure = null;
        for (Patch patch : planPatches(arguments, scope)) {
            try {
                ApplyResult<HasMetadata> applied = applier.apply(patch.fields(), patch.live(), resource, component);
                reports.add(ChangeExecutor.report(step, applied));
                live.add(applied.object());
            } catch (KubernetesClientException e) {
                failure = failure == null ? Failure.of(scope.resource(), step.name(), e) : failure;
            }
        }
        applier.forgetAllExcept(
                resource,
                component,
                step.kinds(),
                live.stream().map(it -> it.getMetadata().getUid()).collect(Collectors.toSet()));
        StepOutcome outcome =
                failure == null ? StepOutcome.of(new StepResult.Objects(live, arguments.permit())) : failure.outcome();
        return outcome.after(Report.of(reports));
    }

    /** Returns the live objects that the method would change, and writes nothing. */
    public StepOutcome findTargets(Arguments arguments, StepScope scope) throws Exception {
        List<HasMetadata> live =
                planPatches(arguments, scope).stream().map(Patch::live).toList();
        return StepOutcome.of(new StepResult.Objects(live, arguments.permit()));
    }

    public void forget(Key resource) {
        applier.forget(resource);
    }

    private Collection<Patch> planPatches(Arguments arguments, StepScope scope) throws Exception {
        Step step = arguments.step();
        String method = invoker.qualifiedName(step);
        Map<String, HasMetadata> related = new HashMap<>();
        step.inputStepNames()
                .map(plan::step)
                .filter(source -> source.role() == Role.RELATED)
                .flatMap(source -> scope.findObjectsOf(source).stream())
                .forEach(result -> result.objects().forEach(each -> related.put(Kind.describe(each), each)));
        Map<String, Patch> patches = new LinkedHashMap<>();
        for (Object each : Arguments.asList(invoker.callForValue(arguments, scope))) {
            if (!(each instanceof HasMetadata returned)) {
                throw InvalidResultException.forNull(method);
            }
            HasMetadata fields = ReturnedObjects.toDeclaredType(api, step, returned, method);
            String target = describeTarget(step, Key.of(scope.resource()), fields, method);
            HasMetadata live = related.get(target);
            if (live == null) {
                throw new InvalidResultException("%s returned fields for %s, which is not among its @Related arguments"
                        .formatted(method, target));
            }
            HasMetadata permitted =
                    arguments.permit().allows(Permit.DELETE) ? fields : ScaleDowns.prevent(api, fields, live);
            if (patches.put(target, new Patch(live, permitted)) != null) {
                throw new InvalidResultException(
                        "%s returned %s twice; return all of its fields in one object".formatted(method, target));
            }
        }
        return patches.values();
    }

    /** Describes the object for which the fields are meant. */
    private static String describeTarget(Step step, Key resource, HasMetadata fields, String method) {
        Kind<?> kind = Kind.of(fields);
        ObjectMeta meta = fields.getMetadata();
        if (meta == null || meta.getName() == null || meta.getUid() != null) {
            throw new InvalidResultException(
                    "%s is partial; return a new %s with the object's name and only the fields to own"
                            .formatted(method, kind.name()));
        }
        String namespace = meta.getNamespace() == null ? resource.namespace() : meta.getNamespace();
        String target = kind.describe(namespace, meta.getName());
        if (kind.namespaced()
                && resource.namespace() != null
                && !resource.namespace().equals(namespace)
                && !step.desiredAnnotation().anyNamespace()) {
            throw new InvalidResultException(
                    "%s: %s is in another namespace; set anyNamespace = true if that is intended"
                            .formatted(method, target));
        }
        return target;
    }
}
