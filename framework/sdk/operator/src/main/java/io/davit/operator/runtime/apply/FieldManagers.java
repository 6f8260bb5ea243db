package io.davit.operator.runtime.apply;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import java.util.Comparator;
import java.util.Optional;

/** Finds an object's writers in its managed fields. */
public final class FieldManagers {

    /** For the kubectl commands that users are told to run. Flux reverts what the default managers of kubectl write. */
    public static final String ADMINISTRATOR_OPTION = "--field-manager=davit-admin";

    private FieldManagers() {}

    /** Returns the most recent field manager other than the given one. */
    static Optional<String> findLatestOtherManager(HasMetadata object, String manager) {
        return object.getMetadata().getManagedFields().stream()
                .filter(entry -> !manager.equals(entry.getManager()) && entry.getTime() != null)
                .filter(entry ->
                        entry.getSubresource() == null || entry.getSubresource().isEmpty())
                .max(Comparator.comparing(ManagedFieldsEntry::getTime))
                .map(ManagedFieldsEntry::getManager);
    }
}
