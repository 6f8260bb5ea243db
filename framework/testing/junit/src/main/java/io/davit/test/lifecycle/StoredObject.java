package io.davit.test.lifecycle;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.plan.Step;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** One version of an object, as the API server has stored it. */
record StoredObject(JsonNode json) {

    private static final ObjectMapper SORTING_MAPPER =
            JsonMapper.builder().enable(JsonNodeFeature.WRITE_PROPERTIES_SORTED).build();

    /** Returns the JSON with its keys in order. It has no {@code resourceVersion}, which counts the writes of earlier tests too. */
    String content() {
        JsonNode copy = json.deepCopy();
        copy.findParents("resourceVersion").forEach(parent -> ((ObjectNode) parent).remove("resourceVersion"));
        try {
            return SORTING_MAPPER.writeValueAsString(copy);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    String apiVersion() {
        return json.path("apiVersion").asText();
    }

    String kind() {
        return json.path("kind").asText();
    }

    boolean is(Class<? extends HasMetadata> kind) {
        return kind().equals(HasMetadata.getKind(kind));
    }

    String name() {
        return json.at("/metadata/name").asText();
    }

    /** Returns the kind and the name, such as {@code Pod main-0}, and for an object in the target also its place. */
    String id() {
        return idNearby(kind(), name());
    }

    /** Returns the {@link #id} of another object in this one's cluster. */
    String idNearby(String kind, String name) {
        return kind + " " + name + target().map(target -> " in " + target).orElse("");
    }

    /** Returns the {@link #id} of this object's counterpart in a target. */
    String idIn(SimulatedTarget target) {
        return kind() + " " + name() + " in " + target;
    }

    /** Returns the {@link #id} that it would have in a fresh installation. */
    String freshId() {
        return isInTarget() ? idIn(SimulatedTarget.FIRST) : id();
    }

    Optional<SimulatedTarget> target() {
        return SimulatedTarget.holding(namespace());
    }

    /** Only the lifecycle's own namespace has a counterpart there. */
    boolean isInSecondTarget() {
        return target().equals(Optional.of(SimulatedTarget.SECOND));
    }

    boolean isInTarget() {
        return target().isPresent();
    }

    /** Returns its namespace, or the one to which that corresponds in the target. */
    String homeNamespace() {
        return namespace().substring(namespaceNearby("").length());
    }

    /** Returns the namespace in this object's cluster that corresponds to one at home. */
    String namespaceNearby(String homeNamespace) {
        return target().map(SimulatedTarget::prefix).orElse("") + homeNamespace;
    }

    String namespace() {
        return json.at("/metadata/namespace").asText();
    }

    String uid() {
        return json.at("/metadata/uid").asText();
    }

    long generation() {
        return json.at("/metadata/generation").asLong();
    }

    JsonNode annotations() {
        return json.at("/metadata/annotations");
    }

    /** Returns whether a resource is outside the {@link Scenario#SELECTOR}. */
    boolean isUnselected() {
        return json.at("/metadata/labels").has(Surroundings.UNMANAGED);
    }

    /** Returns whether a Job has neither completed nor failed. */
    boolean isUnfinishedJob() {
        return is(Job.class)
                && conditions()
                        .noneMatch(each -> List.of("Complete", "Failed")
                                .contains(each.path("type").asText()));
    }

    boolean isOwnedBy(StoredObject owner) {
        return json.at("/metadata/ownerReferences").findValuesAsText("uid").contains(owner.uid());
    }

    boolean isTerminating() {
        return json.path("metadata").has("deletionTimestamp");
    }

    /** Returns the {@link #id} of the controlling owner. */
    Optional<String> controllerId() {
        return json.at("/metadata/ownerReferences")
                .valueStream()
                .filter(owner -> owner.path("controller").asBoolean())
                .map(owner ->
                        idNearby(owner.path("kind").asText(), owner.path("name").asText()))
                .findFirst();
    }

    Stream<JsonNode> conditions() {
        return json.at("/status/conditions").valueStream();
    }

    /** Returns whether a pod, a workload or a custom resource reports that its current generation is ready. */
    boolean isReady() {
        JsonNode status = json.path("status");
        boolean observed = status.path("observedGeneration").asLong() == generation();
        return !isTerminating()
                && switch (kind()) {
                    case "Pod" -> hasReadyCondition() && !hasFinished();
                    case "Deployment", "StatefulSet" ->
                        observed && areAll(json.at("/spec/replicas"), "replicas", "updatedReplicas", "readyReplicas");
                    case "DaemonSet" ->
                        observed
                                && areAll(
                                        status.path("desiredNumberScheduled"), "updatedNumberScheduled", "numberReady");
                    default -> observed && hasReadyCondition();
                };
    }

    /** Returns the condition of a resource that waits for its turn in a rollout. */
    Optional<JsonNode> findPendingUpdate() {
        return findUpdatePending("True");
    }

    boolean waitsForTurn() {
        return findPendingUpdate().isPresent();
    }

    boolean haltsRollout() {
        return findUpdatePending("False").isPresent();
    }

    private Optional<JsonNode> findUpdatePending(String status) {
        return conditions()
                .filter(each -> each.path("type").asText().equals("UpdatePending")
                        && each.path("status").asText().equals(status))
                .findFirst();
    }

    boolean isWorkload() {
        return is(Pod.class) || is(Deployment.class) || is(StatefulSet.class);
    }

    /** Crashes can use up the attempts of a task, whose outcome is then final. */
    boolean hasFailedTask() {
        return hasUsedUpAttempts() || hasTaskThatFailedWith("DeadlineExceeded");
    }

    boolean hasSucceeded(Step task) {
        return conditions()
                .anyMatch(each -> each.path("type").asText().equalsIgnoreCase(task.stateKey() + "Succeeded")
                        && each.path("status").asText().equals("True"));
    }

    boolean hasUsedUpAttempts() {
        return hasTaskThatFailedWith("OperatorRestarted") || hasTaskThatFailedWith("BackoffLimitExceeded");
    }

    private boolean hasTaskThatFailedWith(String reason) {
        return conditions()
                .anyMatch(each -> each.path("type").asText().endsWith("Succeeded")
                        && each.path("status").asText().equals("False")
                        && each.path("reason").asText().equals(reason));
    }

    /** Returns whether a Deployment or a StatefulSet has its number of replicas from this field manager. */
    boolean isSizedBy(String manager) {
        return json.at("/metadata/managedFields")
                .valueStream()
                .anyMatch(entry -> entry.path("manager").asText().equals(manager)
                        && entry.at("/fieldsV1/f:spec").has("f:replicas"));
    }

    /** Returns whether a pod has ended for good. */
    boolean hasFinished() {
        return List.of("Succeeded", "Failed").contains(json.at("/status/phase").asText());
    }

    /** Returns the images of a pod, or of a workload's template. */
    List<String> images() {
        return json.at(is(Pod.class) ? "/spec/containers" : "/spec/template/spec/containers")
                .findValuesAsText("image");
    }

    /** Returns the names of the PVCs that a pod mounts. */
    List<String> claimNames() {
        return json.at("/spec/volumes").findValuesAsText("claimName");
    }

    private boolean hasReadyCondition() {
        return conditions()
                .anyMatch(each -> each.path("type").asText().equals("Ready")
                        && each.path("status").asText().equals("True"));
    }

    private boolean areAll(JsonNode desired, String... counts) {
        return Stream.of(counts)
                .allMatch(count -> json.path("status").path(count).asInt() == desired.asInt());
    }
}
