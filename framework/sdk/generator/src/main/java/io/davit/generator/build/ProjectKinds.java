package io.davit.generator.build;

import io.davit.generator.crd.KindClasses;
import io.davit.generator.josdk.Reconcilers;
import io.davit.operator.Operator;
import io.davit.operator.Webhook;
import io.davit.operator.plan.ConvertedVersions;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.WebhookPlan;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.CustomResource;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Tells the project's kinds from third-party kinds, such as a cert-manager Certificate that an operator creates.
 * Installing a CRD for one of those would overwrite the owner's.
 */
final class ProjectKinds {
    private final Set<String> declaredGroups;
    private final Set<String> reconciledGroups = new HashSet<>();
    private final Set<Class<?>> operandKinds = new HashSet<>();
    private final Set<Class<?>> admittedKinds = new HashSet<>();

    /** @param declaredGroups the project's API groups, or empty for those that it reconciles or converts */
    ProjectKinds(Collection<Class<?>> classes, Set<String> declaredGroups) {
        this.declaredGroups = declaredGroups;
        for (Class<?> type : classes) {
            Stream.concat(
                            KindClasses.primaryKindOf(type).stream(),
                            ConvertedVersions.declaredBy(type).map(ConvertedVersions::first))
                    .forEach(kind -> reconciledGroups.add(HasMetadata.getGroup(kind)));
            if (type.isAnnotationPresent(Operator.class)) {
                OperatorPlan.of(type).steps().forEach(step -> operandKinds.addAll(step.kinds()));
            }
            if (type.isAnnotationPresent(Webhook.class)) {
                WebhookPlan.of(type)
                        .steps()
                        .forEach(step -> admittedKinds.add(step.method().getParameterTypes()[0]));
            }
            Reconcilers.dependentsOf(type).forEach(dependent -> operandKinds.add(dependent.kind()));
        }
    }

    /**
     * Returns the classes without third-party kinds, and warns about each kind whose owner is unclear.
     *
     * @param releasedCrds the names of the CRDs in the baseline, which stay until the project declares its groups
     */
    List<Class<?>> select(Collection<Class<?>> classes, Set<String> releasedCrds, Consumer<String> warnings) {
        List<Class<?>> selected = new ArrayList<>();
        for (Class<?> type : classes) {
            String group = HasMetadata.getGroup(type);
            if (!CustomResource.class.isAssignableFrom(type)
                    || Modifier.isAbstract(type.getModifiers())
                    || group == null
                    || isOwn(type, group)) {
                selected.add(type);
            } else if (declaredGroups.isEmpty() && !operandKinds.contains(type)) {
                String name = CustomResource.getCRDName(type);
                boolean released = releasedCrds.contains(name);
                if (released) {
                    selected.add(type);
                }
                warnings.accept(
                        "%s may belong to another project, because nothing here reconciles its API group. Its CRD is %s; list your own groups in the plugin's apiGroups"
                                .formatted(
                                        name,
                                        released ? "shipped only because the last release had it" : "not shipped"));
            }
        }
        return selected;
    }

    private boolean isOwn(Class<?> kind, String group) {
        if (!declaredGroups.isEmpty()) {
            return declaredGroups.contains(group);
        }
        return reconciledGroups.isEmpty() ? !admittedKinds.contains(kind) : reconciledGroups.contains(group);
    }

    /**
     * Returns the CRDs without those of third-party kinds that the project reconciles.
     *
     * @throws IllegalArgumentException if a declared group has no kind
     */
    List<CustomResourceDefinition> retainDeclared(List<CustomResourceDefinition> crds) {
        for (String group : declaredGroups) {
            if (!group.equals("none")
                    && crds.stream().noneMatch(crd -> crd.getSpec().getGroup().equals(group))) {
                throw new IllegalArgumentException(
                        "apiGroups: no custom resource class has the group '%s'; correct it, or write 'none' to ship no CRD"
                                .formatted(group));
            }
        }
        return crds.stream()
                .filter(crd -> declaredGroups.isEmpty()
                        || declaredGroups.contains(crd.getSpec().getGroup()))
                .toList();
    }
}
