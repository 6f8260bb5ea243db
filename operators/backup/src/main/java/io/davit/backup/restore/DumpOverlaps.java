package io.davit.backup.restore;

import io.davit.backup.content.DataPath;
import io.davit.crds.backup.Restore;
import io.davit.locations.BackupException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Chooses between a dump and the files of its database. Restoring both could double the rows. */
public final class DumpOverlaps {

    private DumpOverlaps() {}

    /**
     * Returns the data to leave out, each with a warning. That is the files, unless the Restore overwrites only those.
     *
     * @param requested the volumes and dumps that the Restore asks for
     * @throws BackupException if the user must say which volumes hold a database
     */
    public static Map<DataPath, String> resolve(
            Collection<Database> databases, Collection<DataPath> requested, Restore.Spec spec, Advice advice) {
        RestoreFilter filter = RestoreFilter.of(spec);
        Map<DataPath, String> leftOut = new LinkedHashMap<>();
        for (Database database : databases) {
            DataPath dump = database.dump();
            List<DataPath> files = database.coveredVolumes().stream()
                    .filter(requested::contains)
                    .toList();
            if (!database.isRestorable() || !requested.contains(dump) || files.isEmpty()) {
                continue;
            }
            if (database.hasAmbiguousVolumes()) {
                throw choiceRequired(database, advice);
            } else if (!filter.overwrites(dump) && files.stream().allMatch(filter::overwrites)) {
                leftOut.put(dump, "%s is not restored, because its database comes from %s".formatted(dump, files));
            } else {
                files.forEach(volume -> leftOut.put(
                        volume,
                        "the files of %s are not restored, because %s covers them: to restore the files instead, use %s"
                                .formatted(volume, dump, advice.toExclude(dump))));
            }
        }
        return leftOut;
    }

    /** An exclusion is no answer, because a volume may be excluded for another reason. */
    private static BackupException choiceRequired(Database database, Advice advice) {
        return new BackupException(
                "Ambiguous",
                "%s must not be loaded on top of its database's files, and the run does not record which of %s have those. Nothing was changed: name them in %s, or restore only the files with %s"
                        .formatted(
                                database.dump(),
                                database.coveredVolumes(),
                                advice.nameOf(Advice.Setting.COVERED_VOLUMES),
                                advice.toExclude(database.dump())));
    }
}
