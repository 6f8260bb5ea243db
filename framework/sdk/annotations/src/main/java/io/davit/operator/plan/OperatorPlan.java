package io.davit.operator.plan;

import io.davit.operator.Operator;
import io.davit.operator.TargetCluster;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The model of an operator class, read once at startup, and at build time by the generator.
 *
 * @param type the operator class
 * @param name the operator's name in the cluster
 * @param resource the kind that it reconciles
 * @param selector a label selector, or empty
 * @param steps its methods in dependency order
 * @param retired kinds that earlier releases created
 */
public record OperatorPlan(
        Class<?> type,
        String name,
        Class<? extends HasMetadata> resource,
        String selector,
        List<Step> steps,
        List<Class<? extends HasMetadata>> retired) {

    /**
     * Reads and validates the class.
     *
     * @throws InvalidOperatorException listing all errors
     */
    public static OperatorPlan of(Class<?> type) {
        return new PlanReader(type, null).read();
    }

    /**
     * Reads and validates the class, and resolves the property placeholders in its annotations.
     *
     * @param placeholders throws an {@link IllegalArgumentException} for an unknown property
     */
    public static OperatorPlan of(Class<?> type, UnaryOperator<String> placeholders) {
        return new PlanReader(type, placeholders).read();
    }

    public Stream<Step> steps(Role role) {
        return steps.stream().filter(step -> step.role() == role);
    }

    /** Returns the method with this name, which must exist. */
    public Step step(String name) {
        for (Step step : steps) {
            if (step.name().equals(name)) {
                return step;
            }
        }
        throw new NoSuchElementException(name);
    }

    public boolean has(Role role) {
        for (Step step : steps) {
            if (step.role() == role) {
                return true;
            }
        }
        return false;
    }

    public boolean hasTargets() {
        return steps.stream().anyMatch(Step::selectsTarget);
    }

    /** Returns the kinds that earlier releases created in targets. */
    public List<Class<? extends HasMetadata>> retiredInTargets() {
        return steps.stream()
                .filter(Step::selectsTarget)
                .<Class<? extends HasMetadata>>flatMap(step -> Stream.of(
                        step.method().getAnnotation(TargetCluster.class).retired()))
                .distinct()
                .toList();
    }

    /** Returns the {@link Role#GUARD} or {@link Role#JOIN} method for the members of a method, if there is one. */
    public Optional<Step> findMemberStep(Role role, Step source) {
        return has(role)
                ? steps(role)
                        .filter(step -> step.memberSource().equals(source.name()))
                        .findFirst()
                : Optional.empty();
    }

    public boolean isGuarded(Step source) {
        return findMemberStep(Role.GUARD, source).isPresent();
    }

    /** Returns whether the members of a method are the pods of its StatefulSets. */
    public boolean guardsPodsOf(Step source) {
        return findMemberStep(Role.GUARD, source)
                .filter(guard -> !source.kinds().contains(guard.memberType()))
                .isPresent();
    }

    /** Returns whether the operator observes a system or guards its members, and so must keep it running. */
    public boolean managesRunningSystem() {
        return has(Role.GUARD) || has(Role.OBSERVED);
    }

    /** Returns whether the operator stores each accepted spec, to keep the system running if it rejects the next one. */
    public boolean storesAcceptedSpec() {
        return managesRunningSystem()
                && CustomResource.class.isAssignableFrom(resource)
                && (has(Role.DEFAULTS) || steps(Role.CHECK).anyMatch(step -> !step.isForAdmissionOnly()));
    }

    /**
     * Returns whether a method keeps up with the running system, as for a failover. A workload's method is excluded,
     * because it rolls out the spec, which must wait for its inputs.
     */
    public boolean actsOnObservation(Step step) {
        boolean acts = switch (step.role()) {
            case DERIVED, DESIRED, PARTIAL, EXTERNAL -> !step.returnsWorkload();
            default -> false;
        };
        return acts
                && step.inputStepNames()
                        .map(this::step)
                        .anyMatch(source -> source.role() == Role.OBSERVED || actsOnObservation(source));
    }

    /** Returns whether rollouts can be paced. Only a custom resource tells an edit, and whether it has taken effect. */
    public boolean canBePaced() {
        return CustomResource.class.isAssignableFrom(resource) && steps.stream().anyMatch(Step::canDisrupt);
    }

    /** Returns whether a method takes an observation, directly or not. */
    public boolean dependsOnObservation(Step step) {
        return has(Role.OBSERVED)
                && step.inputStepNames()
                        .map(this::step)
                        .anyMatch(source -> source.role() == Role.OBSERVED || dependsOnObservation(source));
    }

    /** Returns whether a method that runs before this one takes its live objects. An observation is repeated instead. */
    public boolean isReadEarlier(Step source) {
        for (Step step : steps) {
            if (step.name().equals(source.name())) {
                break;
            }
            for (Input input : step.inputs()) {
                if (input instanceof Input.Live live
                        && step.role() != Role.OBSERVED
                        && live.stepName().equals(source.name())) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns the {@code @Ready} method for the objects of a method, if there is one. */
    public Optional<Step> findReadinessStep(Step source) {
        return steps(Role.READY)
                .filter(step -> step.inputStepNames().anyMatch(source.name()::equals))
                .findFirst();
    }

    /**
     * Returns whether the operator starts without a kind that its methods use. That holds for kinds that a CRD outside
     * the resource's API group may define.
     */
    public boolean toleratesMissingKind(Class<?> kind) {
        return mayBeDefinedByCrd(kind) && !HasMetadata.getGroup(kind).equals(HasMetadata.getGroup(resource));
    }

    public static boolean mayBeDefinedByCrd(Class<?> kind) {
        return Objects.requireNonNullElse(HasMetadata.getGroup(kind), "").contains(".");
    }

    /** Returns whether the operator adds its own conditions and {@code observedGeneration} to the status. */
    public boolean writesStandardConditions() {
        return writesStandardConditions(type);
    }

    static boolean writesStandardConditions(Class<?> operator) {
        return findOperatorAnnotation(operator)
                .map(Operator::standardConditions)
                .orElse(true);
    }

    /** Returns whether the operator replaces another implementation, to which a resource may move back. */
    public boolean hasFormerImplementation() {
        return !formerFinalizers().isEmpty() || !formerFieldManagers().isEmpty();
    }

    public boolean hasOrderedTeardown() {
        return findOperatorAnnotation(type).filter(Operator::orderedTeardown).isPresent();
    }

    /** Returns whether a resource that leaves the selector is left as it is. */
    public boolean releasesResourcesLeavingSelector() {
        return findOperatorAnnotation(type).filter(Operator::releaseUnselected).isPresent()
                || hasFormerImplementation();
    }

    /** Returns whether the resource is namespaced. */
    public boolean namespaced() {
        return isNamespaced(resource);
    }

    public static boolean isNamespaced(Class<?> kind) {
        return Namespaced.class.isAssignableFrom(kind);
    }

    /**
     * Returns whether deleting the resource requires more than garbage collection: a cleanup method, an ordered teardown, or objects that
     * cannot have an owner reference because they are in other namespaces or clusters.
     */
    public boolean needsFinalizer() {
        return steps(Role.CLEANUP).findAny().isPresent()
                || hasOrderedTeardown()
                || !retiredInTargets().isEmpty()
                || steps(Role.DESIRED)
                        .anyMatch(step -> !step.desiredAnnotation().keep() && !hasOwnerReference(step));
    }

    /**
     * Returns whether a method's objects get an owner reference to the resource, so that they are garbage collected
     * with it.
     */
    public boolean hasOwnerReference(Step desired) {
        boolean allNamespaced = desired.kinds().stream().allMatch(OperatorPlan::isNamespaced);
        return !desired.desiredAnnotation().keep()
                && !desired.isInTarget()
                && (!namespaced()
                        || (allNamespaced && !desired.desiredAnnotation().anyNamespace()));
    }

    /** Returns the field managers of the implementation that this operator replaces. */
    public Set<String> formerFieldManagers() {
        return annotationValues(Operator::formerFieldManagers);
    }

    /** Returns the finalizers of the implementation that this operator replaces. */
    public Set<String> formerFinalizers() {
        return annotationValues(Operator::formerFinalizers);
    }

    private Set<String> annotationValues(Function<Operator, String[]> attribute) {
        return Set.copyOf(
                findOperatorAnnotation(type).map(attribute).map(List::of).orElse(List.of()));
    }

    static Optional<Operator> findOperatorAnnotation(Class<?> type) {
        return Optional.ofNullable(type.getAnnotation(Operator.class));
    }
}
