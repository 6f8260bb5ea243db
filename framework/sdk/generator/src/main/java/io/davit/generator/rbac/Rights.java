package io.davit.generator.rbac;

import io.davit.generator.josdk.Reconcilers;
import io.davit.operator.Operator;
import io.davit.operator.RbacRule;
import io.davit.operator.plan.OperatorPlan;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Computes the least-privilege RBAC rules for an application's operators. */
public final class Rights {

    private static final Comparator<Right> ORDER = Comparator.comparing(Right::scope)
            .thenComparing(Right::group)
            .thenComparing(Right::resource)
            .thenComparing(right -> right.names().toString());

    private Rights() {}

    /**
     * Returns one rule per resource and scope, sorted. The leader election Lease is not included, because its name is
     * known only at installation.
     *
     * @param classes operators, java-operator-sdk reconcilers and other classes with an {@link RbacRule}; the rest are
     *     ignored
     * @param warnings receives requests that will be denied despite these rules
     */
    public static List<Right> of(Collection<? extends Class<?>> classes, Consumer<String> warnings) {
        return merged(each(classes, warnings));
    }

    /** Returns the rules unmerged, each with a single reason. */
    public static List<Right> each(Collection<? extends Class<?>> classes, Consumer<String> warnings) {
        return classes.stream()
                .sorted(Comparator.comparing(Class::getName))
                .flatMap(type -> of(type, warnings))
                .toList();
    }

    /** Merges the rules into one per resource and scope, sorted. */
    public static List<Right> merged(Collection<Right> rights) {
        List<Right> merged = new ArrayList<>();
        rights.stream().sorted(ORDER).forEach(right -> {
            if (!merged.isEmpty() && merged.getLast().isLike(right)) {
                merged.add(merged.removeLast().with(right));
            } else {
                merged.add(right);
            }
        });
        return merged;
    }

    private static Stream<Right> of(Class<?> type, Consumer<String> warnings) {
        Stream<Right> told =
                Reconcilers.resourceOf(type).stream().flatMap(resource -> ReconcilerRights.of(type, resource));
        if (type.isAnnotationPresent(Operator.class)) {
            OperatorPlan plan = OperatorPlan.of(type);
            Escalation.warn(plan, warnings);
            told = OperatorRights.of(plan);
        }
        return Stream.concat(told, WrittenRights.of(type));
    }
}
