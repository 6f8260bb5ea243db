package io.davit.generator.crd;

import io.davit.generator.josdk.Reconcilers;
import io.davit.operator.Operator;
import io.davit.operator.plan.OperatorPlan;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Collection;
import java.util.List;
import java.util.Objects;

/** Decides whether the status of a kind has Davit's standard conditions, or is its author's own contract. */
public final class StandardConditions {

    private StandardConditions() {}

    /**
     * Returns false only if the kind has controllers and all of them own their status. A kind without a known
     * controller may get an annotated operator in another module.
     *
     * @param classes the application's classes
     */
    public static boolean areWrittenFor(Class<?> kind, Collection<? extends Class<?>> classes) {
        List<? extends Class<?>> controllers = classes.stream()
                .filter(type -> KindClasses.primaryKindOf(type)
                        .filter(primary -> isSameKind(primary, kind))
                        .isPresent())
                .toList();
        return controllers.isEmpty() || !controllers.stream().allMatch(StandardConditions::ownsStatus);
    }

    private static boolean ownsStatus(Class<?> controller) {
        return controller.isAnnotationPresent(Operator.class)
                ? !OperatorPlan.of(controller).writesStandardConditions()
                : Reconcilers.primaryResourceType(controller).isPresent();
    }

    private static boolean isSameKind(Class<?> one, Class<?> other) {
        return Objects.equals(HasMetadata.getGroup(one), HasMetadata.getGroup(other))
                && HasMetadata.getKind(one).equals(HasMetadata.getKind(other));
    }
}
