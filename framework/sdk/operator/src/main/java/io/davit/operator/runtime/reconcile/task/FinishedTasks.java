package io.davit.operator.runtime.reconcile.task;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.model.internal.FinishedTasksAnnotation;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.runtime.api.StatusManagers;
import io.davit.operator.runtime.reconcile.step.Annotations;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The annotation {@code <operator>/finished-tasks}, with a copy of the conditions of each finished task. A backup tool
 * restores annotations, but usually not the status. All methods are pure.
 *
 * <p>The copy counts only for a resource with the same name and another UID. The namespace may differ, because the
 * data that a task has imported is restored there too. The copy has no results, because whoever can edit a resource
 * must not be able to supply its status.
 */
public record FinishedTasks(OperatorPlan plan) {
    private static final ObjectMapper MAPPER = new ObjectMapper();

    public String annotationKey() {
        return plan.name() + FinishedTasksAnnotation.SUFFIX;
    }

    /** Returns whether the annotation comes from an earlier resource with this name. */
    boolean isRestored(HasMetadata resource) {
        JsonNode copy = read(resource);
        return !copy.isMissingNode()
                && !copy.path("uid").asText().equals(resource.getMetadata().getUid());
    }

    /** Returns the conditions that are missing from those of a restored resource. */
    List<Condition> findDropped(HasMetadata resource, List<Condition> stored) {
        Map<String, List<Condition>> dropped = byTask(resource, conditionsIn(read(resource)));
        dropped.keySet().removeAll(byTask(resource, stored).keySet());
        List<Condition> conditions = new ArrayList<>();
        dropped.forEach((task, each) -> conditions.addAll(returnsStatus(task) ? withoutResult(task, each) : each));
        return conditions;
    }

    /**
     * Returns the annotation's value; empty if no task has finished. A task that is running again keeps the outcome of
     * its last run.
     *
     * @param conditions those that the resource is about to have
     */
    public Optional<String> valueFor(HasMetadata resource, List<Condition> conditions) {
        Map<String, List<Condition>> earlier = byTask(resource, conditionsIn(read(resource)));
        ObjectNode json = MAPPER.createObjectNode()
                .put("name", resource.getMetadata().getName())
                .put("uid", resource.getMetadata().getUid());
        if (plan.steps(Role.TASK).anyMatch(step -> !step.isVoid())) {
            json.put(FinishedTasksAnnotation.NEEDS_STATUS_FIELD, true);
        }
        ArrayNode finished = json.putArray("conditions");
        byTask(resource, conditions).forEach((task, current) -> {
            boolean running = "Unknown".equals(current.getFirst().getStatus());
            for (Condition each : running ? earlier.getOrDefault(task, List.of()) : current) {
                finished.addObject()
                        .put("type", each.getType())
                        .put("status", each.getStatus())
                        .put("reason", each.getReason())
                        .put("message", each.getMessage());
            }
        });
        return finished.isEmpty() ? Optional.empty() : Optional.of(json.toString());
    }

    private boolean returnsStatus(String task) {
        return plan.steps(Role.TASK)
                .anyMatch(step -> !step.isVoid()
                        && TaskCondition.conditionTypes(task).getFirst().equals(TaskCondition.conditionType(step)));
    }

    /** A success without its result is reported as a failure, which has the command that repeats the task. */
    private static List<Condition> withoutResult(String task, List<Condition> conditions) {
        return "True".equals(conditions.getFirst().getStatus())
                ? TaskCondition.asFailure(
                        task,
                        conditions,
                        "ResultNotRestored",
                        "it had succeeded, but the resource was restored without the status that has its result")
                : conditions;
    }

    /** Returns the conditions of each task, starting with its outcome. */
    private Map<String, List<Condition>> byTask(HasMetadata resource, List<Condition> conditions) {
        Map<String, List<Condition>> tasks = new TreeMap<>();
        TaskNames.recorded(plan.name(), conditions, StatusManagers.of(resource))
                .forEach(task -> tasks.put(
                        task,
                        TaskCondition.conditionTypes(task).stream()
                                .flatMap(type -> conditions.stream()
                                        .filter(each -> type.equals(each.getType()))
                                        .limit(1))
                                .toList()));
        return tasks;
    }

    private static List<Condition> conditionsIn(JsonNode copy) {
        return copy.path("conditions")
                .valueStream()
                .map(each -> new ConditionBuilder()
                        .withType(each.path("type").asText())
                        .withStatus(each.path("status").asText())
                        .withReason(each.path("reason").asText())
                        .withMessage(each.path("message").asText())
                        .build())
                .toList();
    }

    /** A value that is malformed, or that was copied from a resource with another name, says nothing. */
    private JsonNode read(HasMetadata resource) {
        JsonNode copy = parse(Annotations.get(resource, annotationKey()).orElse("{}"));
        return copy.path("name").asText().equals(resource.getMetadata().getName()) ? copy : MAPPER.missingNode();
    }

    private static JsonNode parse(String value) {
        try {
            return MAPPER.readTree(value);
        } catch (JsonProcessingException e) {
            return MAPPER.missingNode();
        }
    }
}
