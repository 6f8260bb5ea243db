package io.davit.operator.runtime.api;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.util.ConcurrentLruCache;

/**
 * The field managers of a custom resource's status, which is all that the caches keep of those entries.
 *
 * @param conditionsByManager the keys of the conditions that each has applied; none for one that uses updates
 */
public record StatusManagers(Map<String, Set<String>> conditionsByManager) {

    public static final StatusManagers NONE = new StatusManagers(Map.of());

    /** Most resources have one of a few values, which they share. */
    private static final ConcurrentLruCache<StatusManagers, StatusManagers> INTERNED =
            new ConcurrentLruCache<>(256, value -> value);

    public static StatusManagers of(HasMetadata resource) {
        List<ManagedFieldsEntry> entries = resource.getMetadata().getManagedFields();
        if (entries == null || entries.isEmpty()) {
            return resource.getMetadata() instanceof ObservedMeta meta ? meta.statusManagers() : NONE;
        }
        Map<String, Set<String>> managers = new HashMap<>();
        for (ManagedFieldsEntry entry : entries) {
            if ("status".equals(entry.getSubresource())) {
                Set<String> keys = managers.computeIfAbsent(String.valueOf(entry.getManager()), any -> new HashSet<>());
                if ("Apply".equals(entry.getOperation())
                        && entry.getFieldsV1() != null
                        && entry.getFieldsV1().getAdditionalProperties().get("f:status") instanceof Map<?, ?> status
                        && status.get("f:conditions") instanceof Map<?, ?> conditions) {
                    conditions.keySet().forEach(key -> keys.add(key.toString()));
                }
            }
        }
        return INTERNED.get(new StatusManagers(managers));
    }

    public Set<String> names() {
        return conditionsByManager.keySet();
    }

    public boolean hasOtherThan(String manager) {
        return names().size() > (names().contains(manager) ? 1 : 0);
    }

    public boolean applies(String manager, String conditionType) {
        return conditionsByManager.getOrDefault(manager, Set.of()).contains("k:{\"type\":\"" + conditionType + "\"}");
    }

    public Stream<String> appliersOf(String conditionType) {
        return names().stream().filter(manager -> applies(manager, conditionType));
    }

    public boolean anyAppliedTypeEndsWith(String suffix) {
        return conditionsByManager.values().stream().flatMap(Set::stream).anyMatch(key -> key.endsWith(suffix + "\"}"));
    }
}
