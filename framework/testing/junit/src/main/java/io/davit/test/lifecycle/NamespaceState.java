package io.davit.test.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;

/** The objects of a namespace and of its counterparts in the targets, and the methods from which they stem. It is thread-safe. */
final class NamespaceState {

    private final OperatorPlan plan;
    private final Map<String, StoredObject> objectsById = new ConcurrentSkipListMap<>();

    private volatile SimulatedTarget selectedTarget = SimulatedTarget.FIRST;

    NamespaceState(OperatorPlan plan) {
        this.plan = plan;
    }

    void apply(Journal.Stored write) {
        if (write.after() instanceof StoredObject object) {
            objectsById.put(object.id(), object);
            if (isResource(object)) {
                selectedTarget = SimulatedTarget.named(object.json()
                        .path("spec")
                        .path(SimulatedTarget.SPEC_FIELD)
                        .asText());
            }
        } else {
            objectsById.remove(write.object().id());
        }
    }

    Optional<StoredObject> find(String id) {
        return Optional.ofNullable(objectsById.get(id));
    }

    Stream<StoredObject> all() {
        return objectsById.values().stream();
    }

    Stream<StoredObject> all(Class<? extends HasMetadata> kind) {
        return all().filter(object -> object.is(kind));
    }

    boolean isResource(StoredObject object) {
        return object.is(plan.resource());
    }

    /** Returns the target that the resource's spec names. */
    SimulatedTarget selectedTarget() {
        return selectedTarget;
    }

    /** Returns whether an object is at home or in the selected target. */
    boolean isInPlace(StoredObject object) {
        return object.target().stream().allMatch(selectedTarget::equals);
    }

    /** Finds a dependent in the other target that a move would delete. */
    Optional<StoredObject> findLeftBehind() {
        return all().filter(object -> !isInPlace(object)
                        && methodOf(object).isPresent()
                        && !isKept(object)
                        && !object.isTerminating())
                .findFirst();
    }

    boolean hasReadinessMethod(Step step) {
        return plan.findReadinessStep(step).isPresent();
    }

    /** Returns the method that has returned an object. */
    Optional<Step> methodOf(StoredObject object) {
        JsonNode component = componentOf(object);
        return component.isMissingNode()
                ? Optional.empty()
                : plan.steps(Role.DESIRED)
                        .filter(step -> step.desiredAnnotation().value().equals(component.asText())
                                && step.kinds().stream().anyMatch(object::is))
                        .findFirst();
    }

    private JsonNode componentOf(StoredObject object) {
        return object.json()
                .at("/metadata/labels")
                .path(plan.name() + (object.isInTarget() ? "/target-part" : "/part"));
    }

    /** Returns the name of the object's controller, or of the resource that an object in the target names. */
    Optional<String> ownerNameOf(StoredObject object) {
        JsonNode name = object.isInTarget()
                ? object.annotations().path(plan.name() + "/target-resource")
                : object.json().at("/metadata/ownerReferences/0/name");
        return Optional.ofNullable(name.textValue()).map(key -> Key.parse(key).name());
    }

    /** Returns whether the operator has created an object for a component that the scenario's release lacks. */
    boolean isOfAnotherRelease(StoredObject object) {
        return !componentOf(object).isMissingNode() && methodOf(object).isEmpty();
    }

    /** Returns whether a pod of the Job has, or may have had, a container that ran. */
    boolean hasStartedPod(StoredObject job) {
        return job.json().at("/status/failed").asInt()
                                + job.json().at("/status/succeeded").asInt()
                        > 0
                || all(Pod.class)
                        .filter(pod -> pod.isOwnedBy(job))
                        .map(pod -> pod.json().path("status"))
                        .anyMatch(status ->
                                status.findValue("running") != null || status.findValue("terminated") != null);
    }

    /** Returns the unfinished Jobs that have no running pod, as with an image that cannot be pulled. */
    Stream<StoredObject> stuckJobs() {
        return all().filter(job -> job.isUnfinishedJob()
                        && !job.isTerminating()
                        && ownerNameOf(job).isPresent())
                .filter(job -> all(Pod.class)
                        .noneMatch(pod -> pod.isOwnedBy(job)
                                && pod.json().at("/status/phase").asText().equals("Running")));
    }

    /** Returns the method that has returned an object or one of its owners. */
    Optional<Step> originOf(StoredObject object) {
        return dependentOf(object).flatMap(this::methodOf);
    }

    /** Returns the object or the owner of it that a method has returned. */
    Optional<StoredObject> dependentOf(StoredObject object) {
        return methodOf(object).isPresent()
                ? Optional.of(object)
                : object.controllerId().flatMap(this::find).flatMap(this::dependentOf);
    }

    /** Returns the guarded method of which an object is a member. */
    Optional<Step> groupOf(StoredObject object) {
        return originOf(object)
                .filter(step -> plan.guardsPodsOf(step)
                        ? object.is(Pod.class)
                        : plan.isGuarded(step) && step.kinds().stream().anyMatch(object::is));
    }

    Stream<StoredObject> members() {
        return all().filter(object -> groupOf(object).isPresent());
    }

    /** Returns the pods that should run and for which the resource's Ready condition waits, by the standard rules. */
    Stream<StoredObject> awaitedPods() {
        return all(Pod.class)
                .filter(pod -> !pod.isTerminating() && !pod.hasFinished() && isInPlace(pod))
                .filter(pod -> originOf(pod)
                        .filter(step -> step.desiredAnnotation().awaited()
                                && !step.kinds().contains(Job.class)
                                && !hasReadinessMethod(step))
                        .isPresent());
    }

    /** Returns whether an object outlives the resource because its method says so. */
    boolean isKept(StoredObject object) {
        return methodOf(object).filter(step -> step.desiredAnnotation().keep()).isPresent();
    }
}
