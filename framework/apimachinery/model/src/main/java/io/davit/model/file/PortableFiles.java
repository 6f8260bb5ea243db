package io.davit.model.file;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.regex.Pattern;

/**
 * Uses POSIX features where a path's file system has them. On Windows, a new file inherits the ACL of its directory, as
 * kubectl's files do.
 */
public final class PortableFiles {

    /** Reserved characters, a trailing dot or space, which Windows would drop, and the first letter of a device name. */
    private static final Pattern WINDOWS_RESERVED_PATTERN = Pattern.compile(
            "(?i)[\\x00-\\x1f<>:\"\\\\|?*]|[. ]\\z|^(?=(con|prn|aux|nul|conin\\$|conout\\$|(com|lpt)[0-9¹²³]) *(\\.|\\z)).");

    private PortableFiles() {}

    public static boolean isPosix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    /** Returns the attributes that create a file which only its owner can read and write. */
    public static FileAttribute<?>[] ownerOnlyFile(Path file) {
        return permissionAttributes(file, "rw-------");
    }

    /** Returns the attributes that create a directory which only its owner can enter. */
    public static FileAttribute<?>[] ownerOnlyDirectory(Path directory) {
        return permissionAttributes(directory, "rwx------");
    }

    /** Syncs a directory, so that its entries survive a power failure. On Windows, Java cannot open a directory. */
    public static void syncDirectory(Path directory) throws IOException {
        if (isPosix(directory)) {
            try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
                channel.force(true);
            }
        }
    }

    /**
     * Percent-encodes the characters of a file name that have another meaning in the file system of a directory.
     *
     * @see <a href="https://learn.microsoft.com/windows/win32/fileio/naming-a-file">Naming files on Windows</a>
     */
    public static String escapeName(Path directory, String name) {
        if (!directory.getFileSystem().getSeparator().equals("\\") || name.equals(".") || name.equals("..")) {
            return name;
        }
        return WINDOWS_RESERVED_PATTERN
                .matcher(name)
                .replaceAll(match -> "%%%02X".formatted((int) match.group().charAt(0)));
    }

    private static FileAttribute<?>[] permissionAttributes(Path path, String permissions) {
        return isPosix(path)
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
                }
                : new FileAttribute<?>[0];
    }
}
