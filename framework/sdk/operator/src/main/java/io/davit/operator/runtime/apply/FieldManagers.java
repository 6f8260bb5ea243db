package io.davit.operator.runtime.apply;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds an object's writers in its managed fields. */
public final class FieldManagers {

    /** For the kubectl commands that users are told to run. Flux reverts what the default managers of kubectl write. */
    public static final String ADMINISTRATOR = "davit-admin";

    public static final String ADMINISTRATOR_OPTION = "--field-manager=" + ADMINISTRATOR;

    private FieldManagers() {}

    /** Returns the entries that own an annotation. */
    public static List<ManagedFieldsEntry> ofAnnotation(ObjectMeta metadata, String name) {
        return Stream.ofNullable(metadata.getManagedFields())
                .flatMap(List::stream)
                .filter(entry -> entry.getFieldsV1() != null
                        && entry.getFieldsV1().getAdditionalProperties().get("f:metadata") instanceof Map<?, ?> fields
                        && fields.get("f:annotations") instanceof Map<?, ?> annotations
                        && annotations.containsKey("f:" + name))
                .toList();
    }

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
