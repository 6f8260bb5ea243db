package io.davit.operator.runtime.migration;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.runtime.apply.ManagedFieldsMigrator;
import io.fabric8.kubernetes.api.model.FieldsV1;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Moves {@code managedFields} entries to another API version. The API server rejects every server-side apply to an object
 * with an entry whose version was removed. Unlike deleting the entry, moving it keeps the ownership of the fields that
 * both versions have.
 *
 * @see <a href="https://github.com/kubernetes/kubernetes/issues/111937">kubernetes/kubernetes#111937</a>
 */
record ManagedFieldsVersions(Predicate<ManagedFieldsEntry> retained, String targetVersion) {

    private static final ObjectMapper MAPPER = new ObjectMapper();

    /** Returns the new entries, or nothing if none must move. */
    Optional<List<ManagedFieldsEntry>> migrate(@Nullable List<ManagedFieldsEntry> entries) {
        if (entries == null || entries.stream().allMatch(this::isRetained)) {
            return Optional.empty();
        }
        Map<List<String>, ManagedFieldsEntry> byIdentity = new LinkedHashMap<>();
        for (ManagedFieldsEntry entry : entries) {
            ManagedFieldsEntry moved = isRetained(entry)
                    ? entry
                    : entry.edit().withApiVersion(targetVersion).build();
            byIdentity.merge(
                    Arrays.asList(
                            moved.getManager(), moved.getOperation(), moved.getSubresource(), moved.getApiVersion()),
                    moved,
                    ManagedFieldsVersions::merge);
        }
        return Optional.of(List.copyOf(byIdentity.values()));
    }

    private boolean isRetained(ManagedFieldsEntry entry) {
        return targetVersion.equals(entry.getApiVersion()) || retained.test(entry);
    }

    /** A manager has one Update entry for each version that it has used. */
    private static ManagedFieldsEntry merge(ManagedFieldsEntry one, ManagedFieldsEntry other) {
        ObjectNode fields = MAPPER.valueToTree(one.getFieldsV1());
        ManagedFieldsMigrator.mergeFieldSets(fields, MAPPER.valueToTree(other.getFieldsV1()));
        return other.edit()
                .withFieldsV1(MAPPER.convertValue(fields, FieldsV1.class))
                .build();
    }
}
