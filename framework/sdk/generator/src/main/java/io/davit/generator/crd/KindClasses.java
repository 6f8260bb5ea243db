package io.davit.generator.crd;

import io.davit.generator.josdk.Reconcilers;
import io.davit.operator.ControllerFor;
import io.davit.operator.Operator;
import io.davit.operator.Reconciled;
import io.davit.operator.plan.ConvertedVersions;
import io.davit.operator.plan.OperatorPlan;
import io.fabric8.kubernetes.client.CustomResource;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the custom resource classes among the given classes and those that these beans reconcile or convert. */
public final class KindClasses {

    private KindClasses() {}

    /** Returns the classes in an order that is independent of the input order. */
    static List<Class<?>> find(Collection<? extends Class<?>> classes) {
        return classes.stream()
                .flatMap(KindClasses::kindsUsedBy)
                .filter(KindClasses::isCustomResourceClass)
                .distinct()
                .sorted(Comparator.comparing(Class::getName))
                .toList();
    }

    /** Returns the kinds whose {@code observedGeneration} is known to be written. */
    static List<Class<?>> findReconciledKinds(Collection<? extends Class<?>> classes) {
        return classes.stream()
                .flatMap(type -> kindsUsedBy(type)
                        .filter(kind -> (type.isAnnotationPresent(Operator.class)
                                        && OperatorPlan.of(type).writesStandardConditions())
                                || kind.isAnnotationPresent(Reconciled.class)))
                .toList();
    }

    private static Stream<Class<?>> kindsUsedBy(Class<?> type) {
        if (isCustomResourceClass(type)) {
            return Stream.of(type);
        }
        return Stream.concat(primaryKindOf(type).stream(), conversionKinds(type));
    }

    /** Returns the kind that an operator, a low-level controller or a {@code Reconciler} reconciles. */
    public static Optional<Class<?>> primaryKindOf(Class<?> type) {
        if (type.isAnnotationPresent(ControllerFor.class)) {
            return Optional.of(type.getAnnotation(ControllerFor.class).value());
        }
        return type.isAnnotationPresent(Operator.class)
                ? Optional.of(OperatorPlan.of(type).resource())
                : Reconcilers.primaryResourceType(type);
    }

    private static boolean isCustomResourceClass(Class<?> type) {
        return CustomResource.class.isAssignableFrom(type) && !Modifier.isAbstract(type.getModifiers());
    }

    private static Stream<Class<?>> conversionKinds(Class<?> type) {
        return ConvertedVersions.declaredBy(type).flatMap(ConvertedVersions::classes);
    }
}
