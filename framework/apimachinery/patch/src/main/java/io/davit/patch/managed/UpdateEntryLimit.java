package io.davit.patch.managed;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Limits the number of Update entries in {@code managedFields}: the oldest ones of a version are merged into one.
 *
 * @see <a href="https://kubernetes.io/docs/reference/using-api/server-side-apply/">Server-side apply</a>
 */
final class UpdateEntryLimit {

    private static final int MAX_UPDATE_ENTRIES = 10;
    private static final String ANCIENT_CHANGES_MANAGER = "ancient-changes";

    private UpdateEntryLimit() {}

    static FieldManagers capUpdateEntries(FieldManagers managers) {
        if (managers.managers().size() <= MAX_UPDATE_ENTRIES) {
            return managers;
        }
        List<Manager> updaters = managers.managers().stream()
                .filter(manager -> !manager.isApplier())
                .sorted(Comparator.comparing(Manager::time).thenComparing(Manager::id))
                .toList();
        int excess = updaters.size() - MAX_UPDATE_ENTRIES;
        FieldManagers result = managers;
        Map<String, Manager> first = new HashMap<>();
        for (Manager updater : updaters) {
            if (excess <= 0) {
                break;
            }
            Manager oldest = first.putIfAbsent(updater.apiVersion(), updater);
            if (oldest != null) {
                Manager merged = Manager.updater(ANCIENT_CHANGES_MANAGER, updater.apiVersion(), "")
                        .withFields(oldest.fields().union(updater.fields()))
                        .withTime(updater.time());
                result = result.without(oldest.id()).without(updater.id()).with(merged);
                first.put(updater.apiVersion(), merged);
                excess--;
            }
        }
        return result;
    }
}
