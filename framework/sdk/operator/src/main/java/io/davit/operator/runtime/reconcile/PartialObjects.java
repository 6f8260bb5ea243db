package io.davit.operator.runtime.reconcile;

import io.davit.operator.cache.Key;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.apply.ApplyResult;
import io.davit.operator.runtime.apply.InvalidResultException;
import io.davit.operator.runtime.explain.Explanation.Action;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** Applies the fields that a {@code @Desired(partial = true)} method returns for the related objects that it takes. */
final class PartialObjects {

    private PartialObjects() {}

    /** Returns the live objects after the change. A rejected object does not block the others. */
    static List<HasMetadata> apply(
            OperatorContext<?> operator,
            Key resource,
            Step step,
            Object[] arguments,
            Map<String, StepResult> results,
            List<Action> actions)
            throws Exception {
        String method = operator.invoker().qualifiedName(step);
        Object result = operator.invoker().call(step, arguments);
        if (result == null) {
            throw DesiredObjects.nullResultException(method);
        }
        Map<String, HasMetadata> related = new LinkedHashMap<>();
        step.inputStepNames()
                .filter(source -> operator.plan().step(source).role() == Role.RELATED)
                .forEach(source -> {
                    if (results.get(source) instanceof StepResult.Objects(var objects)) {
                        objects.forEach(each -> related.put(Kind.describe((HasMetadata) each), (HasMetadata) each));
                    }
                });
        Map<String, HasMetadata> desired = new LinkedHashMap<>();
        for (Object each : DesiredObjects.asList(result)) {
            if (!(each instanceof HasMetadata returned)) {
                throw DesiredObjects.nullResultException(method);
            }
            HasMetadata fields = ReturnedObjects.toDeclaredType(operator.api(), step, returned, method);
            String target = describeTarget(step, resource, fields, method);
            if (!related.containsKey(target)) {
                throw new InvalidResultException("%s returned fields for %s, which is not among its @Related arguments"
                        .formatted(method, target));
            }
            if (desired.put(target, fields) != null) {
                throw new InvalidResultException(
                        "%s returned %s twice; return all of its fields in one object".formatted(method, target));
            }
        }
        List<HasMetadata> live = new ArrayList<>();
        KubernetesClientException rejected = null;
        String componentName = step.desiredAnnotation().value();
        for (Map.Entry<String, HasMetadata> each : desired.entrySet()) {
            try {
                ApplyResult<HasMetadata> applied = operator.partialApplier()
                        .apply(
                                each.getValue(),
                                Objects.requireNonNull(related.get(each.getKey())),
                                resource,
                                componentName);
                if (applied.outcome() != ApplyResult.Outcome.UNCHANGED) {
                    actions.add(new Action(step.name(), "changed", each.getKey(), applied.changedFields()));
                }
                live.add(applied.object());
            } catch (KubernetesClientException e) {
                rejected = rejected == null ? e : rejected;
            }
        }
        operator.partialApplier()
                .forgetAllExcept(
                        resource,
                        componentName,
                        step.kinds(),
                        live.stream().map(it -> it.getMetadata().getUid()).collect(Collectors.toSet()));
        if (rejected != null) {
            throw rejected;
        }
        return live;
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
