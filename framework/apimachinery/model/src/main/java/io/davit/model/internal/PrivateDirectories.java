package io.davit.model.internal;

import io.davit.model.file.PortableFiles;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Keeps other users of the machine out of directories with stored objects or keys, whatever the umask. */
public final class PrivateDirectories {

    private static final Set<PosixFilePermission> OWNER_PERMISSIONS = PosixFilePermissions.fromString("rwx------");

    private PrivateDirectories() {}

    /** Creates a private directory unless it exists. Missing parents get the usual permissions. */
    public static void createIfAbsent(Path directory) throws IOException {
        Path parent = directory.toAbsolutePath().getParent();
        if (parent != null && !Files.exists(parent)) {
            Files.createDirectories(parent);
        }
        try {
            Files.createDirectory(directory, PortableFiles.ownerOnlyDirectory(directory));
        } catch (FileAlreadyExistsException e) {
            if (!Files.isDirectory(directory)) {
                throw e;
            }
        }
    }

    /**
     * Removes the permissions of the group and of others from a directory that is known to be Davit's. Only its owner can
     * do that, so it leaves alone a volume's root, and a directory that a pod with an {@code fsGroup} created with another
     * UID. It also leaves alone a file system that is read-only or has no permissions.
     */
    public static void restrict(Path directory) throws IOException {
        if (!PortableFiles.isPosix(directory)) {
            return;
        }
        Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(directory);
        if (permissions.retainAll(OWNER_PERMISSIONS)) {
            try {
                Files.setPosixFilePermissions(directory, permissions);
            } catch (FileSystemException notPermitted) {
                return;
            }
        }
    }
}
