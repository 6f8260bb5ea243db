package io.davit.operator.runtime.reconcile.task;

import io.davit.operator.runtime.api.StatusManagers;
import io.davit.operator.runtime.status.StatusWriter;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;

/** Applies {@link TaskNames#unknown} to a resource's stored conditions. */
public record UnknownTasks(TaskNames names, StatusWriter<?> statusWriter) {

    public List<String> namesIn(HasMetadata resource) {
        return names.unknown(statusWriter.storedConditions(resource), StatusManagers.of(resource));
    }
}
