package io.davit.test.lifecycle;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * An operator, and what can happen to its resource.
 *
 * @param given the objects that exist before the resource
 * @param specs valid manifests of one resource
 * @param mistakes merge patches, each of which keeps any of those manifests from becoming ready
 * @param ignored the kinds, the fields of fakes and the paths that may differ from a fresh installation
 * @param releases those that an administrator may install, starting with the one that every lifecycle begins and ends with
 * @param rollouts how the current lifecycle rolls them out
 * @param harsh whether the operator also copes with what few fakes do: other resources, renewed Secrets, a lost Lease, and
 *     several failed pods at once
 */
public record Scenario(
        OperatorPlan plan,
        List<ObjectNode> given,
        List<ObjectNode> specs,
        List<ObjectNode> mistakes,
        List<Disturbance> disturbances,
        List<String> ignored,
        List<Release> releases,
        Supplier<Rollouts> rollouts,
        ManagedSystems systems,
        boolean harsh) {

    /** Trouble in a system outside the cluster, which lasts until it is ended. */
    public record Disturbance(String description, Runnable begin, Runnable end) {}

    /**
     * A release of the operator. It must put its name into the annotation {@link #RELEASE_ANNOTATION} of its objects.
     *
     * @param bad whether it keeps the resource from becoming ready
     * @param install makes the next process of the operator behave as this release
     */
    public record Release(String name, boolean bad, Runnable install) {}

    /** How the operator's releases are rolled out. */
    public enum Rollouts {
        UNPACED,
        NAMED,
        /** They are paced, but have the same ID, as when the settings come from a server. */
        UNNAMED
    }

    /** The resource of an operator with this selector leaves it in some lifecycles. */
    public static final String SELECTOR = "!example.com/unmanaged";

    /** A given ConfigMap with this name changes every second for a while. */
    public static final String BUSY_CONFIG_MAP = "feed";

    /** The resources of a second installation have this label, and must have no effect on the managed systems. */
    public static final String SECOND_INSTALLATION_LABEL = "example.com/staging";

    public static final String RELEASE_ANNOTATION = "example.com/release";

    /** Has the key {@code serial} of the given Secret, on the workloads whose pods depend on it. */
    public static final String SERIAL_ANNOTATION = "example.com/serial";

    public Scenario(
            OperatorPlan plan,
            List<ObjectNode> given,
            List<ObjectNode> specs,
            List<ObjectNode> mistakes,
            List<Disturbance> disturbances,
            List<String> ignored) {
        this(
                plan,
                given,
                specs,
                mistakes,
                disturbances,
                ignored,
                List.of(),
                () -> Rollouts.UNPACED,
                ManagedSystems.NONE,
                false);
    }

    boolean isPaced() {
        return rollouts.get() != Rollouts.UNPACED && plan.canBePaced();
    }

    /** Only a {@link Testbed.Program} has {@linkplain SimulatedTarget targets}, and only its scenarios are harsh. */
    boolean hasTarget() {
        return harsh && plan.hasTargets();
    }

    Optional<StoredObject> findBusyObject() {
        return given.stream()
                .map(StoredObject::new)
                .filter(it -> harsh && it.name().equals(BUSY_CONFIG_MAP))
                .findFirst();
    }

    boolean hasReadyCondition() {
        return plan.writesStandardConditions();
    }

    Optional<Step> findStep(String method) {
        return plan.steps().stream().filter(step -> step.name().equals(method)).findFirst();
    }

    /** Returns the annotations that request a run of a task. */
    List<String> taskAnnotations() {
        return plan.steps().stream()
                .flatMap(step -> annotationOf(step).stream())
                .toList();
    }

    /** Returns the annotation that requests a run of a method, if it is such a task. */
    static Optional<String> annotationOf(Step method) {
        return Optional.of(method)
                .filter(step -> step.role() == Role.TASK)
                .map(task -> task.taskAnnotation().on())
                .filter(source -> source.contains("/"));
    }
}
