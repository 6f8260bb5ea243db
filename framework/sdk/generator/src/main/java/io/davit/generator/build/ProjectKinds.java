package io.davit.generator.build;

import io.davit.generator.josdk.Reconcilers;
import io.davit.operator.Operator;
import io.davit.operator.plan.OperatorPlan;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Excludes third-party kinds, such as a cert-manager Certificate that an operator creates. Installing their CRD would
 * overwrite the owner's.
 */
final class ProjectKinds {

    private final Set<Class<?>> usedKinds = new HashSet<>();
    private final Set<String> reconciledGroups = new HashSet<>();

    private ProjectKinds(Collection<Class<?>> classes) {
        classes.forEach(type -> {
            if (type.isAnnotationPresent(Operator.class)) {
                OperatorPlan plan = OperatorPlan.of(type);
                reconciledGroups.add(HasMetadata.getGroup(plan.resource()));
                plan.steps().forEach(step -> usedKinds.addAll(step.kinds()));
            }
            Reconcilers.primaryResourceType(type).ifPresent(kind -> reconciledGroups.add(HasMetadata.getGroup(kind)));
            Reconcilers.dependentsOf(type).forEach(dependent -> usedKinds.add(dependent.kind()));
        });
    }

    /** Returns the classes without the kinds that operators use but whose API group none of them reconciles. */
    static List<Class<?>> excludeThirdPartyKinds(Collection<Class<?>> classes) {
        ProjectKinds projectKinds = new ProjectKinds(classes);
        return classes.stream()
                .filter(type -> !projectKinds.isThirdPartyKind(type))
                .collect(Collectors.toList());
    }

    private boolean isThirdPartyKind(Class<?> type) {
        return CustomResource.class.isAssignableFrom(type)
                && usedKinds.contains(type)
                && !reconciledGroups.contains(HasMetadata.getGroup(type));
    }
}
