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
public final class RbacGenerator {

    private static final Comparator<Permission> PERMISSION_ORDER = Comparator.comparing(Permission::scope)
            .thenComparing(Permission::group)
            .thenComparing(Permission::resource)
            .thenComparing(permission -> permission.names().toString());

    private RbacGenerator() {}

    /**
     * Returns one rule per resource and scope, sorted. The leader election Lease is not included, because its name is
     * known only at installation.
     *
     * @param classes operators, java-operator-sdk reconcilers and other classes with an {@link RbacRule}; the rest are
     *     ignored
     * @param warnings receives requests that will be denied despite these rules
     */
    public static List<Permission> generate(Collection<? extends Class<?>> classes, Consumer<String> warnings) {
        return merge(unmergedRules(classes, warnings));
    }

    /** Returns the rules that the application needs in each target, merged; none if no operator has a target. */
    public static List<Permission> generateForTargets(Collection<? extends Class<?>> classes) {
        List<Permission> inferred = classes.stream()
                .filter(type -> type.isAnnotationPresent(Operator.class))
                .map(OperatorPlan::of)
                .filter(OperatorPlan::hasTargets)
                .flatMap(OperatorPermissions::inferForTargets)
                .toList();
        List<Permission> declared = classes.stream()
                .flatMap(type -> DeclaredPermissions.readForTargets(type).stream())
                .toList();
        return inferred.isEmpty()
                ? List.of()
                : merge(Stream.concat(inferred.stream(), declared.stream()).toList());
    }

    /** Returns the rules unmerged, each with a single reason. */
    public static List<Permission> unmergedRules(Collection<? extends Class<?>> classes, Consumer<String> warnings) {
        return classes.stream()
                .sorted(Comparator.comparing(Class::getName))
                .flatMap(type -> generate(type, warnings))
                .toList();
    }

    /** Merges the rules into one per resource and scope, sorted. */
    public static List<Permission> merge(Collection<Permission> permissions) {
        List<Permission> merged = new ArrayList<>();
        permissions.stream().sorted(PERMISSION_ORDER).forEach(permission -> {
            if (!merged.isEmpty() && merged.getLast().isMergeableWith(permission)) {
                merged.add(merged.removeLast().mergeWith(permission));
            } else {
                merged.add(permission);
            }
        });
        return merged;
    }

    private static Stream<Permission> generate(Class<?> type, Consumer<String> warnings) {
        Stream<Permission> permissions = Reconcilers.primaryResourceType(type).stream()
                .flatMap(resource -> ReconcilerPermissions.infer(type, resource));
        if (type.isAnnotationPresent(Operator.class)) {
            OperatorPlan plan = OperatorPlan.of(type);
            EscalationWarnings.warn(plan, warnings);
            permissions = OperatorPermissions.infer(plan);
        }
        return Stream.concat(permissions, DeclaredPermissions.read(type));
    }
}
