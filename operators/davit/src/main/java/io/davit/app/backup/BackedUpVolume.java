package io.davit.app.backup;

import io.davit.app.cli.CommandException;
import io.davit.backup.content.DataPath;
import io.davit.backup.content.TruncatedArchives;
import io.davit.backup.content.VolumeArchive;
import io.davit.model.json.Json;
import io.davit.repository.index.Entry;
import io.davit.repository.run.RunReader;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The tar archive of a volume in a run. */
final class BackedUpVolume {

    private final RunReader run;
    private final Entry description;
    private final Entry archive;

    /**
     * @param name {@code NAMESPACE/PVC}
     * @throws CommandException if the run does not have the volume's files
     */
    BackedUpVolume(RunReader run, String name) {
        Map<String, Entry> entries;
        try (Stream<Entry> all = run.entries()) {
            entries = all.filter(entry -> entry.path().startsWith(DataPath.VOLUMES + "/"))
                    .collect(Collectors.toMap(Entry::path, Function.identity()));
        }
        List<DataPath> volumes = entries.keySet().stream()
                .sorted()
                .flatMap(path -> DataPath.parse(path).stream())
                .toList();
        DataPath volume = volumes.stream()
                .filter(each -> name(each).equals(name))
                .findFirst()
                .orElseThrow(() -> new CommandException("run %s has no volume %s; it has %s"
                        .formatted(
                                run.run().id().name(),
                                name,
                                volumes.isEmpty()
                                        ? "none"
                                        : volumes.stream()
                                                .map(BackedUpVolume::name)
                                                .collect(Collectors.joining(", ")))));
        Entry how = entries.get(volume.description());
        Entry data = entries.get(volume.data());
        if (how == null || data == null) {
            throw new CommandException(
                    "volume %s was backed up as a VolumeSnapshot, so the location does not have its files: restore it into a cluster"
                            .formatted(name));
        }
        this.run = run;
        this.description = how;
        this.archive = data;
    }

    private static String name(DataPath volume) {
        return volume.namespace() + "/" + volume.name();
    }

    long size() {
        return archive.size();
    }

    InputStream open() {
        return run.open(archive);
    }

    boolean isTruncated() throws IOException {
        return TruncatedArchives.isTruncated(run, archive);
    }

    /** Returns the warnings about files that were not archived exactly. */
    List<String> warnings() {
        return Json.parse(run.read(description))
                .path(VolumeArchive.FIELD)
                .path("warnings")
                .valueStream()
                .map(JsonNode::asString)
                .toList();
    }
}
