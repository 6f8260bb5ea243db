package io.davit.backup.restore;

import io.davit.backup.content.DataPath;
import io.davit.backup.content.ResourceFilter;
import io.davit.locations.BackupException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Finds the filters of a Restore that match nothing in the backup, which are usually misspelled. */
final class UnmatchedFilters {

    private UnmatchedFilters() {}

    /**
     * Throws an exception if the Restore overwrites anything, because the name may be meant to protect it.
     *
     * @return the warnings for a Restore that only adds
     */
    static List<String> check(RestoreFilter restoreFilter, List<RunNames.Mismatch> mismatches, Advice advice) {
        List<String> messages =
                mismatches.stream().map(each -> each.describe(advice)).toList();
        if (mismatches.stream()
                .anyMatch(each -> restoreFilter.overwrites() || each.setting() == Advice.Setting.OBJECTS)) {
            throw new BackupException("Missing", String.join(". ", messages) + ". Nothing was changed");
        }
        return messages;
    }

    /** Throws an exception if an object that the Restore names is not among those to restore. */
    static void requireNamedObjectsExist(
            RestoreFilter restoreFilter, List<PlannedAction> objects, List<DataPath> data) {
        Set<String> missing = new TreeSet<>(restoreFilter.objects());
        objects.forEach(each -> missing.remove(each.sourcePath().toString()));
        data.forEach(each -> missing.remove(each.toString()));
        if (!missing.isEmpty()) {
            throw new BackupException(
                    "Missing",
                    "objects: %s is excluded by another filter, or the backup lacks its data. Nothing was changed"
                            .formatted(String.join(", ", missing)));
        }
    }

    /** Returns warnings for the filters that are spelled correctly, but select nothing together with the others. */
    static List<String> warnings(
            RestoreFilter restoreFilter,
            List<PlannedAction> objects,
            List<DataPath> data,
            List<RunNames.Mismatch> reported) {
        Set<String> namespaces = new HashSet<>();
        Set<String> resources = new HashSet<>();
        for (PlannedAction each : objects) {
            resources.add(each.sourcePath().resource());
            namespaces.add(RestoreFilter.namespaceOf(each.sourcePath()));
        }
        for (DataPath each : data) {
            resources.add(each.kind());
            namespaces.add(each.namespace());
        }
        List<String> warnings = new ArrayList<>();
        if (resources.isEmpty()) {
            warnings.add("nothing in the backup matches the namespaces, resources and selector");
        }
        for (RunNames.Mismatch each : reported) {
            namespaces.add(each.name());
            resources.add(each.name());
        }
        restoreFilter.namespaces().stream()
                .filter(name -> !namespaces.contains(name))
                .sorted()
                .forEach(name -> warnings.add("namespaces: %s matches nothing".formatted(name)));
        restoreFilter.namespaceMapping().keySet().stream()
                .filter(name -> !namespaces.contains(name))
                .sorted()
                .forEach(name -> warnings.add("namespaceMapping: %s matches nothing".formatted(name)));
        restoreFilter.resourceFilter().included().stream()
                .filter(name -> resources.stream().noneMatch(resource -> ResourceFilter.matches(name, resource)))
                .forEach(name -> warnings.add("resources: %s matches nothing".formatted(name)));
        return warnings;
    }
}
