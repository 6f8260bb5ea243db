package io.davit.operator.runtime.reconcile;

import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.apply.InvalidResultException;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import org.jspecify.annotations.Nullable;

/** Creates copies of a resource with a different spec, leaving the cached resource unchanged. */
public final class Specs {

    private Specs() {}

    /**
     * Returns the resource with its defaults applied; null if {@code @Defaults} failed, which is added to the problems.
     */
    static <P extends HasMetadata> @Nullable P withDefaults(
            OperatorContext<P> operator, P resource, Problems problems) {

        Step step = operator.plan().steps(Role.DEFAULTS).findFirst().orElse(null);
        if (step == null) {
            return resource;
        }
        try {
            Object spec = operator.invoker().call(step, new Object[] {resource});
            return withSpec(resource, spec, operator.invoker().qualifiedName(step));
        } catch (Exception e) {
            problems.addException(step.name(), e);
            return null;
        }
    }

    /** Runs the {@code @Check} methods, adds their failures to the problems, and returns whether all of them passed. */
    static boolean runChecks(OperatorContext<?> operator, HasMetadata resource, Problems problems) {
        int previousProblemCount = problems.list().size();
        operator.plan()
                .steps(Role.CHECK)
                .filter(step -> !step.isForAdmissionOnly())
                .forEach(step -> {
                    try {
                        operator.invoker().call(step, new Object[] {resource});
                    } catch (Exception e) {
                        problems.addException(step.name(), e);
                    }
                });
        return problems.list().size() == previousProblemCount;
    }

    /** @param method that returned the spec, for messages */
    @SuppressWarnings("unchecked")
    public static <P extends HasMetadata> P withSpec(P resource, @Nullable Object spec, String method) {
        if (spec == null) {
            throw DesiredObjects.nullResultException(method);
        }
        CustomResource<Object, Object> source = (CustomResource<Object, Object>) resource;
        try {
            var constructor = resource.getClass().getDeclaredConstructor();
            constructor.setAccessible(true);
            CustomResource<Object, Object> copy = (CustomResource<Object, Object>) constructor.newInstance();
            copy.setMetadata(source.getMetadata());
            copy.setSpec(spec);
            copy.setStatus(source.getStatus());
            return (P) copy;
        } catch (ReflectiveOperationException e) {
            throw new InvalidResultException("%s needs a no-argument constructor"
                    .formatted(resource.getClass().getSimpleName()));
        }
    }
}
