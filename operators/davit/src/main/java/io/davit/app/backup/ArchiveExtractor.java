package io.davit.app.backup;

import io.davit.app.cli.CommandException;
import io.davit.repository.restic.VolumeReader;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.jspecify.annotations.Nullable;

/** Streams the selected files and directories of a tar archive into a new local directory. For one use. */
final class ArchiveExtractor {

    /**
     * @param writtenCount the number of files and links
     * @param missingPaths the selected paths that are not in the archive
     */
    record Result(long writtenCount, long skippedCount, List<String> missingPaths) {}

    private final TargetDirectory target;
    private final Set<String> selectedPaths;
    private final Set<String> missingPaths;
    private final Consumer<String> onSkipped;

    /** The selected hard links to files that are not selected, by the name of the file. */
    private final Map<String, List<String>> linksToUnselectedFiles = new HashMap<>();

    private long writtenCount;
    private long skippedCount;

    /**
     * @param paths the files and directories to extract; empty for all
     * @param onSkipped receives the name of each entry that is not extracted, with the reason
     */
    ArchiveExtractor(Path directory, List<String> paths, Consumer<String> onSkipped) {
        this.target = new TargetDirectory(directory);
        this.selectedPaths = paths.stream()
                .map(ArchiveExtractor::normalizePath)
                .collect(Collectors.toCollection(LinkedHashSet::new));
        this.missingPaths = new LinkedHashSet<>(selectedPaths);
        this.missingPaths.remove("");
        this.onSkipped = onSkipped;
    }

    /** Removes empty and {@code .} components, and keeps {@code ..} for the target directory to reject. */
    static String normalizePath(String path) {
        return Stream.of(path.split("/"))
                .filter(part -> !part.isEmpty() && !part.equals("."))
                .collect(Collectors.joining("/"));
    }

    /** @param archive opens the archive; called again if a hard link needs content that came before it */
    Result extract(Supplier<InputStream> archive) throws IOException {
        try (TarArchiveInputStream tar = openTar(archive)) {
            Set<String> pendingPaths = new LinkedHashSet<>(selectedPaths.isEmpty() ? Set.of("") : selectedPaths);
            TarArchiveEntry entry;
            while (!pendingPaths.isEmpty() && (entry = nextEntry(tar)) != null) {
                String name = normalizePath(entry.getName());
                if (isSelected(name)) {
                    missingPaths.removeIf(path -> VolumeReader.isSameOrAncestor(path, name));
                    extractEntry(entry, name, tar);
                    if (!entry.isDirectory() && !name.isEmpty()) {
                        pendingPaths.remove(name);
                    }
                }
            }
        }
        if (!linksToUnselectedFiles.isEmpty()) {
            extractLinksToUnselectedFiles(archive);
        }
        return new Result(writtenCount, skippedCount, List.copyOf(missingPaths));
    }

    static TarArchiveInputStream openTar(Supplier<InputStream> archive) {
        return new TarArchiveInputStream(new BufferedInputStream(archive.get(), 1 << 16), "UTF-8");
    }

    static @Nullable TarArchiveEntry nextEntry(TarArchiveInputStream tar) throws IOException {
        try {
            return tar.getNextEntry();
        } catch (IOException e) {
            // Commons Compress parses the size of a sparse file as an int.
            if (String.valueOf(e.getMessage()).startsWith("Unable to parse int")) {
                throw new CommandException(
                        "cannot read a volume that has a sparse file of 2 GiB or more: export its archive with"
                                + " --object volumes/NAMESPACE/PVC --to DIR, and extract that with GNU tar",
                        e);
            }
            throw e;
        }
    }

    private boolean isSelected(String name) {
        return selectedPaths.isEmpty()
                || selectedPaths.stream().anyMatch(path -> VolumeReader.isSameOrAncestor(path, name));
    }

    private void extractEntry(TarArchiveEntry entry, String name, InputStream content) throws IOException {
        String linked = normalizePath(entry.getLinkName());
        if (entry.isLink() && !isSelected(linked)) {
            linksToUnselectedFiles
                    .computeIfAbsent(linked, _ -> new ArrayList<>())
                    .add(name);
        } else if (entry.isLink()) {
            writeOrSkip(name, () -> target.createHardLink(name, linked));
        } else if (entry.isSymbolicLink()) {
            writeOrSkip(name, () -> target.createSymbolicLink(name, entry.getLinkName()));
        } else if (entry.isDirectory()) {
            runOrSkip(name, () -> target.createDirectory(name, entry.getMode()));
        } else if (isRegularFile(entry)) {
            writeOrSkip(name, () -> target.createFile(name, content, entry.getMode(), entry.getLastModifiedTime()));
        } else {
            skip(name, "it is a device or a FIFO");
        }
    }

    private static boolean isRegularFile(TarArchiveEntry entry) {
        return !(entry.isLink()
                || entry.isSymbolicLink()
                || entry.isDirectory()
                || entry.isFIFO()
                || entry.isBlockDevice()
                || entry.isCharacterDevice());
    }

    private void extractLinksToUnselectedFiles(Supplier<InputStream> archive) throws IOException {
        try (TarArchiveInputStream tar = openTar(archive)) {
            TarArchiveEntry entry;
            while (!linksToUnselectedFiles.isEmpty() && (entry = nextEntry(tar)) != null) {
                List<String> names =
                        isRegularFile(entry) ? linksToUnselectedFiles.remove(normalizePath(entry.getName())) : null;
                if (names != null) {
                    extractEntry(entry, names.getFirst(), tar);
                    for (String name : names.subList(1, names.size())) {
                        writeOrSkip(name, () -> target.createHardLink(name, names.getFirst()));
                    }
                }
            }
        }
        linksToUnselectedFiles.values().stream()
                .flatMap(List::stream)
                .forEach(name -> skip(name, TargetDirectory.INVALID_HARD_LINK_MESSAGE));
    }

    /** Deletes an extracted file whose content was corrupt, and returns whether there was one. */
    boolean deleteCorruptFile(String name) throws IOException {
        try {
            return target.deleteFile(name);
        } catch (TargetDirectory.UnsafeEntryException | InvalidPathException neverWritten) {
            return false;
        }
    }

    private interface IoAction {
        void run() throws IOException;
    }

    private void writeOrSkip(String name, IoAction action) throws IOException {
        if (runOrSkip(name, action)) {
            writtenCount++;
        }
    }

    private boolean runOrSkip(String name, IoAction action) throws IOException {
        try {
            action.run();
            return true;
        } catch (TargetDirectory.UnsafeEntryException e) {
            skip(name, String.valueOf(e.getMessage()));
        } catch (InvalidPathException e) {
            skip(name, "its name is not valid in this file system or locale");
        } catch (IOException e) {
            throw new CommandException("cannot extract %s: %s".formatted(escapeUnprintable(name), e));
        }
        return false;
    }

    private void skip(String name, String reason) {
        skippedCount++;
        onSkipped.accept(escapeUnprintable(name + ": " + reason));
    }

    /** An application chooses its file names, which must not control the terminal. */
    static String escapeUnprintable(String text) {
        return text.replaceAll("\\p{Cc}", "?");
    }
}
