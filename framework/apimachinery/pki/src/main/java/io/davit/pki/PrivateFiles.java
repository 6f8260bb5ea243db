package io.davit.pki;

import io.davit.model.file.PortableFiles;
import io.davit.model.internal.AtomicFiles;
import io.davit.model.internal.FileTrees;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes files atomically, readable only by their owner. */
final class PrivateFiles {

    private PrivateFiles() {}

    /** Replaces a file with one that is private from its creation and synced before the rename. */
    static void replace(Path file, String content) throws IOException {
        AtomicFiles.replaceSynced(file, content, PortableFiles.ownerOnlyFile(file));
        syncDirectory(file.toAbsolutePath().getParent());
    }

    /** Creates an empty directory, removing anything that a crash left there. */
    static void createDirectory(Path directory) throws IOException {
        if (Files.isDirectory(directory)) {
            FileTrees.delete(directory);
        }
        Files.createDirectory(directory, PortableFiles.ownerOnlyDirectory(directory));
    }

    static boolean hasEntries(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return Files.exists(directory);
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.findAny().isPresent();
        }
    }

    /** Syncs a directory so that a rename in it survives a power failure, if the file system supports that. */
    static void syncDirectory(@Nullable Path directory) {
        if (directory == null) {
            return;
        }
        try {
            PortableFiles.syncDirectory(directory);
        } catch (IOException notSupported) {
            // Some file systems cannot sync directories. A lost rename is simply repeated at the next start.
            return;
        }
    }

    /** Describes an I/O error without exception class names. */
    static String describe(IOException e) {
        return switch (e) {
            case AccessDeniedException denied -> "permission denied on " + denied.getFile();
            case NoSuchFileException missing -> missing.getFile() + " does not exist";
            case NotDirectoryException file -> file.getFile() + " is not a directory";
            case FileSystemException other
            when other.getReason() != null -> other.getReason() + " (" + other.getFile() + ")";
            default -> String.valueOf(e.getMessage());
        };
    }
}
