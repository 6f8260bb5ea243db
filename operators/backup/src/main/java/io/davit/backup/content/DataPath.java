package io.davit.backup.content;

import io.davit.repository.restic.StoredVolume;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunReader;
import java.util.List;
import java.util.Optional;

/**
 * The path of application data in a run, and of the descriptor that says how to restore it.
 *
 * @param kind {@code volumes} or {@code commands}
 * @param name the name of the PVC or the command
 */
public record DataPath(String kind, String namespace, String name) {

    public static final String VOLUMES_KIND = "volumes";
    public static final String COMMANDS_KIND = "commands";

    private static final String DESCRIPTOR_FILE = "how.json";
    private static final String DATA_FILE = "data";
    private static final String RESTIC_TREE_ID_FILE = "tree";

    /** Parses the path of a descriptor; empty for any other path. */
    public static Optional<DataPath> parseDescriptorPath(String path) {
        String[] parts = path.split("/", -1);
        boolean described = parts.length == 4
                && parts[3].equals(DESCRIPTOR_FILE)
                && (parts[0].equals(VOLUMES_KIND) || parts[0].equals(COMMANDS_KIND));
        return described ? Optional.of(new DataPath(parts[0], parts[1], parts[2])) : Optional.empty();
    }

    /** Parses the form of {@link #toString}; empty for any other string. */
    public static Optional<DataPath> parse(String name) {
        return parseDescriptorPath(name + "/" + DESCRIPTOR_FILE);
    }

    public static DataPath volumeOf(ObjectPath pvc) {
        return new DataPath(VOLUMES_KIND, String.valueOf(pvc.namespace()), pvc.name());
    }

    /** Returns the volumes and dumps of a run, sorted. */
    public static List<DataPath> listAll(RunReader run) {
        try (var entries = run.entries()) {
            return entries.flatMap(entry -> parseDescriptorPath(entry.path()).stream())
                    .toList();
        }
    }

    public boolean isVolume() {
        return kind.equals(VOLUMES_KIND);
    }

    static boolean isVolumeArchive(String path) {
        return path.startsWith(VOLUMES_KIND + "/") && path.endsWith("/" + DATA_FILE);
    }

    /** Returns the path of the descriptor, which holds the source as specified in the Backup. */
    public String descriptorPath() {
        return this + "/" + DESCRIPTOR_FILE;
    }

    /** Returns the path of the data: a tar archive of a volume, or the output of a command. */
    public String dataPath() {
        return this + "/" + DATA_FILE;
    }

    /** Returns the path that holds the ID of a volume's root tree instead, if its files are in a restic repository. */
    public String resticTreeIdPath() {
        return this + "/" + RESTIC_TREE_ID_FILE;
    }

    /** Parses the path of a {@linkplain #resticTreeIdPath tree}; empty for any other path. */
    public static Optional<DataPath> parseResticTreeIdPath(String path) {
        return path.endsWith("/" + RESTIC_TREE_ID_FILE)
                ? parseDescriptorPath(path.substring(0, path.length() - RESTIC_TREE_ID_FILE.length()) + DESCRIPTOR_FILE)
                : Optional.empty();
    }

    /** Returns the restic snapshot of this volume, if the run has one. */
    public Optional<StoredVolume> findStoredVolume(Run run) {
        return run.volumes().stream()
                .filter(volume -> kind.equals(VOLUMES_KIND) && volume.name().equals(qualifiedName()))
                .findFirst();
    }

    public String qualifiedName() {
        return namespace + "/" + name;
    }

    @Override
    public String toString() {
        return kind + "/" + namespace + "/" + name;
    }
}
