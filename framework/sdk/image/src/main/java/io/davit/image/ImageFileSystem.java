package io.davit.image;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarFile;
import org.jspecify.annotations.Nullable;

/**
 * The read-only root filesystem of an image. Links are resolved within the image, and never created on this machine.
 *
 * @see <a href="https://github.com/opencontainers/image-spec/blob/main/layer.md">Image Layer Filesystem Changeset</a>
 */
public final class ImageFileSystem {

    private static final String DEFAULT_PATH_ENV_ENTRY =
            "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
    private static final String WHITEOUT_PREFIX = ".wh.";
    private static final String OPAQUE_WHITEOUT_NAME = ".wh..wh..opq";
    private static final int MAX_SYMLINK_DEPTH = 40;

    /** A file or symbolic link, by its position in the image. */
    private record Entry(int layer, String name, @Nullable String linkTarget) {}

    private interface TarEntryVisitor {
        void visit(TarArchiveEntry header, InputStream content) throws IOException;
    }

    private final SavedImage image;
    private final NavigableMap<String, Entry> entriesByPath = new TreeMap<>();

    public ImageFileSystem(SavedImage image) throws IOException {
        this.image = image;
        for (int index = 0; index < image.layerEntryNames().size(); index++) {
            int layer = index;
            readLayer(layer, (header, content) -> applyTarEntry(layer, header));
        }
    }

    /** Returns the real path of a program on the image's {@code PATH}. */
    public Optional<String> findExecutable(String program) {
        String path = image.environment().stream()
                .filter(variable -> variable.startsWith("PATH="))
                .findFirst()
                .orElse(DEFAULT_PATH_ENV_ENTRY);
        return Stream.of(path.substring("PATH=".length()).split(":"))
                .flatMap(directory -> resolveRealPath(directory + "/" + program).stream())
                .filter(entriesByPath::containsKey)
                .findFirst();
    }

    /** Copies a file or directory, if it exists, replacing links with their targets. */
    public void copy(String path, Path target) throws IOException {
        Map<Entry, List<Path>> targets = new HashMap<>();
        collectCopyTargets(path, target, new HashSet<>(), targets);
        for (int layer : targets.keySet().stream().map(Entry::layer).distinct().toList()) {
            readLayer(layer, (header, content) -> {
                List<Path> files = targets.getOrDefault(new Entry(layer, header.getName(), null), List.of());
                for (Path file : files) {
                    Files.createDirectories(file.getParent());
                    if (file.equals(files.getFirst())) {
                        Files.copy(content, file, StandardCopyOption.REPLACE_EXISTING);
                    } else {
                        Files.copy(files.getFirst(), file, StandardCopyOption.REPLACE_EXISTING);
                    }
                    file.toFile().setExecutable((header.getMode() & 0111) != 0);
                }
            });
        }
    }

    private void collectCopyTargets(String path, Path target, Set<String> ancestors, Map<Entry, List<Path>> targets) {
        resolveRealPath(path).ifPresent(real -> {
            Entry file = entriesByPath.get(real);
            if (file != null) {
                targets.computeIfAbsent(file, any -> new ArrayList<>()).add(target);
            } else if (ancestors.add(real)) {
                for (String descendant : entriesUnder(real).keySet()) {
                    Path copy = target.resolve(descendant.substring(real.length() + 1));
                    // On Windows, a backslash in a name could lead out of the target.
                    if (copy.normalize().startsWith(target.normalize())) {
                        collectCopyTargets(descendant, copy, ancestors, targets);
                    }
                }
                ancestors.remove(real);
            }
        });
    }

    private void applyTarEntry(int layer, TarArchiveEntry header) {
        String name = ("/" + header.getName()).replaceFirst("/$", "");
        int slash = name.lastIndexOf('/');
        String file = name.substring(slash + 1);
        if (Set.of("", ".", "..").contains(file)) {
            return;
        }
        resolveRealPath(name.substring(0, slash)).ifPresent(directory -> {
            String path = directory + "/" + file;
            if (file.equals(OPAQUE_WHITEOUT_NAME)) {
                applyWhiteout(directory, layer);
            } else if (file.startsWith(WHITEOUT_PREFIX)) {
                applyWhiteout(directory + "/" + file.substring(WHITEOUT_PREFIX.length()), layer);
            } else if (header.isDirectory()) {
                entriesByPath.remove(path);
            } else if (header.isLink()) {
                resolveRealPath(header.getLinkName())
                        .map(entriesByPath::get)
                        .ifPresent(original -> entriesByPath.put(path, original));
            } else {
                applyWhiteout(path, layer);
                entriesByPath.put(
                        path,
                        new Entry(layer, header.getName(), header.isSymbolicLink() ? header.getLinkName() : null));
            }
        });
    }

    /** Removes what lower layers have at or below a path. */
    private void applyWhiteout(String path, int layer) {
        entriesByPath.computeIfPresent(path, (any, entry) -> entry.layer() < layer ? null : entry);
        entriesUnder(path).values().removeIf(entry -> entry.layer() < layer);
    }

    private Map<String, Entry> entriesUnder(String directory) {
        return entriesByPath.subMap(directory + "/", directory + "/" + Character.MAX_VALUE);
    }

    /** Returns the path without links, or nothing if they form a loop. The root is the empty string. */
    private Optional<String> resolveRealPath(String path) {
        List<String> remaining = new ArrayList<>(List.of(path.split("/")));
        String real = "";
        int links = 0;
        while (!remaining.isEmpty()) {
            String name = remaining.removeFirst();
            Entry entry = entriesByPath.get(real + "/" + name);
            if (entry != null && entry.linkTarget() != null) {
                if (++links > MAX_SYMLINK_DEPTH) {
                    return Optional.empty();
                }
                remaining.addAll(0, List.of(entry.linkTarget().split("/")));
                real = entry.linkTarget().startsWith("/") ? "" : real;
            } else if (name.equals("..")) {
                real = real.substring(0, Math.max(0, real.lastIndexOf('/')));
            } else if (!name.isEmpty() && !name.equals(".")) {
                real += "/" + name;
            }
        }
        return Optional.of(real);
    }

    private void readLayer(int layer, TarEntryVisitor visitor) throws IOException {
        try (TarFile archive = new TarFile(image.file());
                TarArchiveInputStream content = new TarArchiveInputStream(
                        new GZIPInputStream(
                                SavedImage.openEntry(
                                        archive, image.layerEntryNames().get(layer)),
                                1 << 16),
                        "UTF-8")) {
            for (TarArchiveEntry header = content.getNextEntry(); header != null; header = content.getNextEntry()) {
                visitor.visit(header, content);
            }
        }
    }
}
