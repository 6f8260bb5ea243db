package io.davit.model.internal;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.util.Set;

/**
 * Replaces files by renaming, so that readers see either the old or the new content. A rename survives a power failure
 * only after the caller has synced the directory.
 */
public final class AtomicFiles {

    /** Writes the new content to a temporary file. */
    public interface ContentWriter {
        void writeTo(Path temporary) throws IOException;
    }

    private AtomicFiles() {}

    /** Writes a temporary file and renames it, without syncing. After a failure, the temporary file is deleted. */
    public static void replace(Path file, Path temporary, ContentWriter writer) throws IOException {
        try {
            writer.writeTo(temporary);
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException | RuntimeException e) {
            try {
                Files.deleteIfExists(temporary);
            } catch (IOException cleanupFailure) {
                e.addSuppressed(cleanupFailure);
            }
            throw e;
        }
    }

    /** Replaces a file with {@code NAME.new}, which is created with the attributes and synced before the rename. */
    public static void replaceSynced(Path file, String content, FileAttribute<?>... attributes) throws IOException {
        replace(file, file.resolveSibling(file.getFileName() + ".new"), temporary -> {
            Files.deleteIfExists(temporary);
            createSynced(temporary, new ByteArrayInputStream(content.getBytes(StandardCharsets.UTF_8)), attributes);
        });
    }

    /** Creates and syncs a new file, which the caller then publishes with a rename or a link. */
    public static void createSynced(Path file, InputStream content, FileAttribute<?>... attributes) throws IOException {
        try (FileChannel channel =
                FileChannel.open(file, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), attributes)) {
            content.transferTo(Channels.newOutputStream(channel));
            channel.force(true);
        }
    }
}
