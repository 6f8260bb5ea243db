package io.davit.admission.manifest;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** Reads manifests that must be valid, such as policies. {@link Documents} also accounts for all other content. */
public final class Manifests {

    private static final List<String> EXTENSIONS = List.of(".yaml", ".yml", ".json");

    private Manifests() {}

    /**
     * Reads the objects in a file, or in all YAML and JSON files of a directory tree. Other content, such as chart
     * values, is ignored.
     *
     * @throws UnreadableManifestException if a file is unreadable or invalid, or a kustomization cannot be built
     */
    public static List<Manifest> read(Path path) {
        return ManifestTreeReader.readStrictly(path).validManifests();
    }

    /**
     * Parses the objects in a byte array.
     *
     * @param name the name to use in messages
     */
    public static List<Manifest> read(String name, byte[] content) {
        return Documents.parse(name, content).validManifests();
    }

    /** Returns whether a file found in a directory should be read. */
    public static boolean isManifestFile(Path file) {
        String name = file.getFileName().toString().toLowerCase(Locale.ROOT);
        return EXTENSIONS.stream().anyMatch(name::endsWith) || Kustomization.isKustomizationFile(file);
    }
}
