package io.davit.backup.content;

import io.davit.repository.Repository;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunReader;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Records which PVCs a run has the data of, and which it saw but skipped, so that no volume loses its last backup. */
public final class VolumeCoverage {

    private static final String COPIED_FIELD = "copiedVolumes";
    private static final String SKIPPED_FIELD = "skippedVolumes";

    private VolumeCoverage() {}

    public static void addToMetadata(ObjectNode metadata, Collection<DataPath> copied, Collection<DataPath> skipped) {
        copied.stream().map(DataPath::toString).forEach(metadata.putArray(COPIED_FIELD)::add);
        skipped.stream().map(DataPath::toString).forEach(metadata.putArray(SKIPPED_FIELD)::add);
    }

    /**
     * Returns the expired runs, except the newest verified one of each volume that a remaining run has skipped.
     *
     * @param runs all runs of a Backup, newest first
     */
    public static List<Run> excludeLastBackupsOfVolumes(List<Run> expired, List<Run> runs, Repository repository) {
        Set<String> desired = runs.stream()
                .filter(run -> !expired.contains(run))
                .flatMap(run -> volumeNames(run, SKIPPED_FIELD))
                .collect(Collectors.toCollection(HashSet::new));
        List<Run> deletable = new ArrayList<>(expired);
        for (Run run : runs) {
            if (!deletable.isEmpty()
                    && !desired.isEmpty()
                    && run.isVerified()
                    && desired.removeAll(backedUpVolumes(run, repository))) {
                deletable.remove(run);
            }
        }
        return deletable;
    }

    /** Runs of earlier releases have no record, so their entries are read. */
    private static Set<String> backedUpVolumes(Run run, Repository repository) {
        if (run.metadata().has(COPIED_FIELD)) {
            return volumeNames(run, COPIED_FIELD).collect(Collectors.toSet());
        }
        try (RunReader reader = repository.openRun(run.id());
                var entries = reader.entries()) {
            return entries.flatMap(entry -> DataPath.parseDescriptorPath(entry.path()).stream())
                    .map(DataPath::toString)
                    .collect(Collectors.toSet());
        }
    }

    private static Stream<String> volumeNames(Run run, String key) {
        return run.metadata().path(key).valueStream().map(JsonNode::asString);
    }
}
