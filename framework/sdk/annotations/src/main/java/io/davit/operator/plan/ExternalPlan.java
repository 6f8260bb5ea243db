package io.davit.operator.plan;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.CustomResource;
import java.lang.reflect.Type;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.core.GenericTypeResolver;

/** What an operator must store about its external work, and the order in which that work is cleaned up. */
public final class ExternalPlan {
    private final OperatorPlan plan;
    private final List<Step> cleanupSteps;

    /** The methods on which the cleanups depend, directly or not. */
    private final Set<String> cleanupDependencyNames = new HashSet<>();

    public ExternalPlan(OperatorPlan plan) {
        this.plan = plan;
        List<String> order = plan.steps().stream().map(Step::name).toList();
        this.cleanupSteps = plan.steps(Role.CLEANUP)
                .sorted(Comparator.comparingInt(
                        step -> -order.indexOf(step.cleanupAnnotation().value())))
                .toList();
        cleanupSteps.forEach(this::collectCleanupDependencies);
    }

    private void collectCleanupDependencies(Step step) {
        Stream.concat(step.inputStepNames(), step.liveStepNames())
                .filter(cleanupDependencyNames::add)
                .map(plan::step)
                .filter(source -> source.role() == Role.RELATED
                        || source.role() == Role.DERIVED
                        || source.role() == Role.EXTERNAL)
                .forEach(this::collectCleanupDependencies);
    }

    /** Returns the name of the Secret, in the operator's namespace, with the keys that encrypt the state. */
    public String encryptionKeySecretName() {
        return encryptionKeySecretName(plan.name());
    }

    public static String encryptionKeySecretName(String operatorName) {
        return operatorName + "-state-key";
    }

    /** Returns whether the operator stores state in its resources. Otherwise it needs no key and sends no request for it. */
    public boolean storesState() {
        return storesLastValidSpec()
                || cleanupCredentialSteps().findAny().isPresent()
                || stepsWithStoredState().findAny().isPresent();
    }

    /** Returns whether a cleanup may need the last accepted spec, because a check may reject the current one. */
    public boolean storesLastValidSpec() {
        return !cleanupSteps.isEmpty() && plan.steps(Role.CHECK).anyMatch(step -> !step.isForAdmissionOnly());
    }

    /** Returns the methods whose first call is recorded before it is made. */
    public Stream<Step> stepsWithStoredState() {
        return plan.steps().stream().filter(this::hasStoredState);
    }

    public boolean hasStoredState(Step step) {
        return step.role() == Role.EXTERNAL
                && (!step.externalAnnotation().keep() || step.hasExternalIdentityParameter() || storesResult(step));
    }

    /** Returns whether a call is unsafe without the record, because it reads or writes a result or an idempotency key. */
    public boolean needsStoredValue(Step step) {
        return step.hasExternalIdentityParameter() || storesResult(step);
    }

    /** Returns the stored names of this release's methods with a role, and those that it declares as retired. */
    public Set<String> declaredNames(Role role) {
        return Stream.concat(plan.steps(role).map(Step::stateKey), retiredNames().stream())
                .collect(Collectors.toSet());
    }

    public List<String> retiredNames() {
        return OperatorPlan.findOperatorAnnotation(plan.type())
                .map(each -> List.of(each.retiredMethods()))
                .orElse(List.of());
    }

    /** Returns whether the operator marks its resources, because it acts on those that leave its selector. */
    public boolean marksResources() {
        return !plan.selector().isEmpty()
                && (plan.needsFinalizer()
                        || !plan.formerFieldManagers().isEmpty()
                        || (plan.writesStandardConditions() && CustomResource.class.isAssignableFrom(plan.resource()))
                        || (!plan.releasesResourcesLeavingSelector()
                                && plan.steps(Role.DESIRED).anyMatch(plan::hasOwnerReference)));
    }

    /** Returns whether the standard conditions are removed from a resource that leaves the selector. */
    public boolean withdrawsConditions() {
        return plan.hasFormerImplementation()
                && plan.writesStandardConditions()
                && CustomResource.class.isAssignableFrom(plan.resource());
    }

    public boolean storesResult(Step step) {
        return step.role() == Role.EXTERNAL
                && (step.hasPreviousResultParameter() || cleanupDependencyNames.contains(step.name()));
    }

    /** Returns whether a stored result can stand in for a call, because a reconciliation passes it on to another method. */
    public boolean sharesStoredResult(Step step) {
        return storesResult(step)
                && plan.steps().stream()
                        .filter(other -> other.role() != Role.CLEANUP)
                        .flatMap(Step::inputStepNames)
                        .anyMatch(step.name()::equals);
    }

    /**
     * Returns the {@code @External} methods against whose work a task runs: those whose results reach it. The search ends at
     * workloads, volumes and observations, because a task that takes these works on data that a restore brings back.
     */
    public List<Step> externalInputsOf(Step task) {
        return task.inputStepNames()
                .map(plan::step)
                .filter(source -> !isPartOfRunningSystem(source))
                .flatMap(source -> Stream.concat(
                        Stream.of(source).filter(each -> each.role() == Role.EXTERNAL),
                        externalInputsOf(source).stream()))
                .distinct()
                .toList();
    }

    private boolean isPartOfRunningSystem(Step step) {
        return step.returnsWorkload()
                || step.kinds().contains(PersistentVolumeClaim.class)
                || step.role() == Role.OBSERVED
                || plan.actsOnObservation(step);
    }

    /** Returns whether the operator keeps a log of its cleanups, because one of them can undo the work of a task. */
    public boolean logsCleanups() {
        return plan.steps(Role.TASK)
                .flatMap(task -> externalInputsOf(task).stream())
                .anyMatch(step -> cleanupSteps.stream()
                        .anyMatch(cleanup -> stepsUndoneBy(cleanup).contains(step)));
    }

    /** Returns the methods whose Secrets or ConfigMaps the cleanups need. */
    public Stream<Step> cleanupCredentialSteps() {
        return plan.steps().stream()
                .filter(step -> step.role() == Role.RELATED || step.role() == Role.DESIRED)
                .filter(step -> cleanupDependencyNames.contains(step.name()))
                .filter(step -> step.resultShape().type() == Secret.class
                        || step.resultShape().type() == ConfigMap.class);
    }

    /** Returns the cleanup methods in the order in which they run. */
    public List<Step> cleanupSteps() {
        return cleanupSteps;
    }

    /** Returns the methods whose work a cleanup undoes. */
    public List<Step> stepsUndoneBy(Step cleanup) {
        if (!cleanup.cleanupAnnotation().value().isEmpty()) {
            return List.of(plan.step(cleanup.cleanupAnnotation().value()));
        }
        return plan.steps(Role.EXTERNAL)
                .filter(step -> !step.externalAnnotation().keep())
                .filter(step -> cleanupSteps.stream()
                        .noneMatch(other -> other.cleanupAnnotation().value().equals(step.name())))
                .toList();
    }

    /** Returns the generic return type of a method, which may be inherited. */
    public static Type returnType(OperatorPlan plan, Step step) {
        return GenericTypeResolver.resolveType(step.method().getGenericReturnType(), plan.type());
    }
}
