package io.davit.operator.plan;

import io.davit.operator.BeforeDisruption;
import io.davit.operator.Cleanup;
import io.davit.operator.Desired;
import io.davit.operator.Done;
import io.davit.operator.External;
import io.davit.operator.Join;
import io.davit.operator.Observed;
import io.davit.operator.Related;
import io.davit.operator.TargetCluster;
import io.davit.operator.Task;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * An annotated method of an operator.
 *
 * @param resultShape the method's result type
 * @param inputs the source of each argument, starting with the resource
 * @param annotations the method's Davit annotations, with their placeholders resolved
 */
public record Step(Method method, Role role, Shape resultShape, List<Input> inputs, List<Annotation> annotations) {

    private static final Set<Class<?>> WORKLOAD_KINDS = Set.of(
            Pod.class,
            Job.class,
            CronJob.class,
            Deployment.class,
            ReplicaSet.class,
            StatefulSet.class,
            DaemonSet.class);

    public Step(Method method, Role role, Shape resultShape, List<Input> inputs) {
        this(method, role, resultShape, inputs, List.of(method.getAnnotations()));
    }

    public String name() {
        return method.getName();
    }

    /** Returns the kinds that the method returns or references; none unless its role {@linkplain Role#hasObjects has objects}. */
    public List<Class<? extends HasMetadata>> kinds() {
        if (role != Role.RELATED && role.hasObjects() && desiredAnnotation().kinds().length > 0) {
            return Stream.of(desiredAnnotation().kinds()).distinct().toList();
        }
        return role.hasObjects() && HasMetadata.class.isAssignableFrom(resultShape.type())
                ? List.of(resultShape.type().asSubclass(HasMetadata.class))
                : List.of();
    }

    /** Returns whether this is a {@link TargetCluster} method. */
    public boolean selectsTarget() {
        return role == Role.DERIVED && method.isAnnotationPresent(TargetCluster.class);
    }

    /** Returns the name of the method that selects the target of this one's objects; empty if they are not in a target. */
    public String targetMethod() {
        return role == Role.RELATED
                ? relatedAnnotation().in()
                : role.hasObjects() ? desiredAnnotation().in() : "";
    }

    public boolean isInTarget() {
        return !targetMethod().isEmpty();
    }

    /** Returns whether the method's objects may be in namespaces other than the resource's. */
    public boolean usesAnyNamespace() {
        return role == Role.RELATED
                ? relatedAnnotation().anyNamespace()
                : role.hasObjects() && desiredAnnotation().anyNamespace();
    }

    /** Returns whether this is a {@link Role#DESIRED} method for pods, or for objects that create pods. */
    public boolean returnsWorkload() {
        return role == Role.DESIRED && kinds().stream().anyMatch(Step::isWorkload);
    }

    /** Returns whether an update of the method's objects can restart pods, or recreate the objects. */
    public boolean canDisrupt() {
        return returnsWorkload() || (role == Role.DESIRED && desiredAnnotation().recreate());
    }

    public static boolean isWorkload(Class<?> kind) {
        return WORKLOAD_KINDS.contains(kind);
    }

    /** Returns the annotation of a {@link Role#DESIRED} or {@link Role#PARTIAL} method. */
    public Desired desiredAnnotation() {
        return requireAnnotation(Desired.class);
    }

    /** Returns the annotation of a {@link Role#RELATED} method. */
    public Related relatedAnnotation() {
        return requireAnnotation(Related.class);
    }

    /** Returns the annotation of an {@link Role#EXTERNAL} method. */
    public External externalAnnotation() {
        return requireAnnotation(External.class);
    }

    /** Returns the annotation of a {@link Role#TASK} method. */
    public Task taskAnnotation() {
        return requireAnnotation(Task.class);
    }

    /** Returns the annotation of a {@link Role#CLEANUP} method. */
    public Cleanup cleanupAnnotation() {
        return requireAnnotation(Cleanup.class);
    }

    /** Returns the name under which the method's state is stored. */
    public String stateKey() {
        String explicitName = switch (role) {
            case EXTERNAL -> externalAnnotation().name();
            case TASK -> taskAnnotation().name();
            default -> "";
        };
        return explicitName.isEmpty() ? name() : explicitName;
    }

    /** Returns the time limit of one call. */
    public Optional<Duration> timeout() {
        return switch (role) {
            case CLEANUP -> Interval.parse(cleanupAnnotation().timeout());
            case OBSERVED -> Interval.parse(requireAnnotation(Observed.class).timeout());
            case GUARD ->
                Interval.parse(requireAnnotation(BeforeDisruption.class).timeout());
            case JOIN -> Interval.parse(requireAnnotation(Join.class).timeout());
            case EXTERNAL ->
                Interval.parse(
                        externalAnnotation().timeout().isEmpty() && !runsInBackground()
                                ? "10m"
                                : externalAnnotation().timeout());
            default -> Optional.empty();
        };
    }

    /** Returns the time limit of all attempts of a {@link Role#TASK} method. */
    public Optional<Duration> deadline() {
        return Interval.parse(taskAnnotation().deadline());
    }

    /** Returns whether a method with side effects returns no value. */
    public boolean isVoid() {
        return resultShape.type() == Done.class;
    }

    /** Returns whether the method takes the identity of its external resource. */
    public boolean hasExternalIdentityParameter() {
        return inputs.stream().anyMatch(Input.ExternalIdentityInput.class::isInstance);
    }

    /** Returns the resync interval of an {@link Role#EXTERNAL} method. */
    public Duration resyncInterval() {
        return Interval.parse(externalAnnotation().every()).orElseThrow();
    }

    /** Returns the interval of an {@link Role#OBSERVED} method; empty if it is invalid. */
    public Optional<Duration> observationInterval() {
        return Interval.parse(requireAnnotation(Observed.class).every());
    }

    /** Returns the name of the method that provides the member which this one {@linkplain Role#takesMember takes}. */
    public String memberSource() {
        return role == Role.GUARD
                ? requireAnnotation(BeforeDisruption.class).value()
                : requireAnnotation(Join.class).value();
    }

    /** Returns the type of the member that the method takes, or {@code void} if it takes none. */
    public Class<?> memberType() {
        return inputs.size() > 1 && inputs.get(1) instanceof Input.MemberInput(Class<?> type) ? type : void.class;
    }

    /** Returns the names of the methods whose results this one needs: its arguments and its target. */
    public Stream<String> inputStepNames() {
        Stream<String> arguments = inputs.stream().flatMap(input -> switch (input) {
            case Input.Result stepInput -> Stream.of(stepInput.stepName());
            case Input.OutcomeInput outcome -> Stream.of(outcome.result().stepName());
            case Input.TaskStateInput stepInput -> Stream.of(stepInput.stepName());
            default -> Stream.empty();
        });
        return isInTarget() ? Stream.concat(arguments, Stream.of(targetMethod())) : arguments;
    }

    /** Returns the names of the methods whose live objects this one takes, without needing their results. */
    public Stream<String> liveStepNames() {
        return inputs.stream()
                .flatMap(input -> input instanceof Input.Live live ? Stream.of(live.stepName()) : Stream.empty());
    }

    /** Returns whether the method takes its own previous result. */
    public boolean hasPreviousResultParameter() {
        return inputs.stream().anyMatch(Input.Previous.class::isInstance);
    }

    /** Returns whether the method takes the problems of the reconciliation, and so runs after all others. */
    public boolean takesProblems() {
        return inputs.contains(new Input.ProblemsInput());
    }

    /** Returns whether the method runs in the background, outside the reconciliation. */
    public boolean runsInBackground() {
        return role == Role.TASK || inputs.stream().anyMatch(Input.Progress.class::isInstance);
    }

    /** Returns whether the method takes the admission request, and so cannot run before a reconciliation. */
    public boolean isForAdmissionOnly() {
        return inputs.stream().anyMatch(Input.AdmissionInput.class::isInstance);
    }

    private <A extends Annotation> A requireAnnotation(Class<A> type) {
        for (Annotation annotation : annotations) {
            if (type.isInstance(annotation)) {
                return type.cast(annotation);
            }
        }
        throw new IllegalStateException(method + " has no @" + type.getSimpleName());
    }
}
