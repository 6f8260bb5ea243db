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

/** The rights that an application's operators need, and no more. */
public final class Rights {

    private static final Comparator<Right> ORDER = Comparator.comparing(Right::scope)
            .thenComparing(Right::group)
            .thenComparing(Right::resource)
            .thenComparing(right -> right.names().toString());

    private Rights() {}

    /**
     * One for each resource and scope, sorted. The operators' own Lease is not among them, since nothing but its installation knows its name.
     *
     * @param classes operators, reconcilers of java-operator-sdk, and whatever else has an {@link RbacRule}; others are ignored
     * @param warnings is told what an operator will be refused in spite of these rights
     */
    public static List<Right> of(Collection<? extends Class<?>> classes, Consumer<String> warnings) {
        return merged(each(classes, warnings));
    }

    /** The same one by one, each with the one reason that it has. */
    public static List<Right> each(Collection<? extends Class<?>> classes, Consumer<String> warnings) {
        return classes.stream()
                .sorted(Comparator.comparing(Class::getName))
                .flatMap(type -> of(type, warnings))
                .toList();
    }

    /** One for each resource and scope, sorted. */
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
