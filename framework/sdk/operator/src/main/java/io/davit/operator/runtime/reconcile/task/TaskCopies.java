package io.davit.operator.runtime.reconcile.task;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.reconcile.step.Annotations;
import io.davit.operator.runtime.reconcile.step.CurrentResource;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.StatusWriter;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Keeps the annotation of the {@link FinishedTasks} up to date, and copies it back into the status after a restore. */
public record TaskCopies(FinishedTasks finished, StatusWriter<HasMetadata> statusWriter) {
    private static final Problem RESTORED =
            new Problem(null, Problem.Severity.WAITING, Problem.PROGRESSING, "the resource was restored");

    /**
     * Must precede every decision about a task, and every change of the external state.
     *
     * @param subjects finds the subject of an outcome that was saved without one
     */
    public void restore(
            CurrentResource resource, BiFunction<Step, HasMetadata, Optional<TaskSubject>> subjects, Instant now) {
        if (finished.plan().has(Role.TASK) && finished.isRestored(resource.get())) {
            List<Condition> stored = statusWriter.reader().storedConditions(resource.get());
            List<Condition> dropped = new ArrayList<>(finished.findDropped(resource.get(), stored));
            List<Condition> all =
                    Stream.concat(stored.stream(), dropped.stream()).toList();
            finished.plan()
                    .steps(Role.TASK)
                    .filter(task -> all.stream()
                            .anyMatch(each -> TaskCondition.conditionType(task).equals(each.getType())))
                    .filter(task -> TaskCondition.readSubject(task, all).isEmpty())
                    .forEach(task -> subjects.apply(task, resource.get())
                            .ifPresent(subject -> dropped.add(TaskCondition.write(task, subject))));
            if (!dropped.isEmpty()) {
                statusWriter
                        .write(resource.get(), null, dropped, List.of(RESTORED), now)
                        .updated()
                        .ifPresent(resource::wrote);
            }
        }
    }

    /** Precedes the status write, so that no backup has an outcome without its copy. */
    public void save(CurrentResource resource, Tasks tasks) {
        if (!finished.plan().has(Role.TASK)) {
            return;
        }
        HasMetadata read = resource.get();
        Optional<String> value = finished.valueFor(
                read,
                Stream.concat(tasks.conditions().stream(), statusWriter.reader().storedConditions(read).stream())
                        .toList());
        if (!value.equals(Annotations.get(read, finished.annotationKey()))) {
            ObjectNode metadata = JsonNodeFactory.instance.objectNode();
            metadata.putObject("annotations").put(finished.annotationKey(), value.orElse(null));
            resource.patchMetadata(read, metadata);
        }
    }
}
