package io.davit.operator.runtime.reconcile.task;

import io.davit.operator.runtime.api.StatusManagers;
import io.davit.operator.runtime.status.StatusReader;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;

/** Applies {@link TaskNames#unknown} to a resource's stored conditions. */
public record UnknownTasks(TaskNames names, StatusReader statusReader) {

    public List<String> namesIn(HasMetadata resource) {
        return names.unknown(statusReader.storedConditions(resource), StatusManagers.of(resource));
    }
}
