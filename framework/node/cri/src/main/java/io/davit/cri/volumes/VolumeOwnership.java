package io.davit.cri.volumes;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import org.jspecify.annotations.Nullable;

/**
 * Gives the files of a volume to a pod's {@code fsGroup}.
 *
 * @see <a href="https://kubernetes.io/docs/tasks/configure-pod-container/security-context/">Security context</a>
 */
record VolumeOwnership(int group) {

    private static final int FILE_BITS = 0660;

    /** Includes the setgid bit, so that new files get the group too. */
    private static final int DIRECTORY_BITS = 02770;

    /**
     * Changes the group and adds its permissions. The root is changed last, so an interrupted change is repeated.
     *
     * @param changePolicy the pod's {@code fsGroupChangePolicy}
     */
    void apply(Path volume, @Nullable String changePolicy) throws IOException {
        Path root = volume.toRealPath();
        if ("OnRootMismatch".equals(changePolicy) && matches(root, DIRECTORY_BITS)) {
            return;
        }
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                if (attributes.isRegularFile()) {
                    change(file, FILE_BITS, NOFOLLOW_LINKS);
                } else if (attributes.isOther()) {
                    change(file, FILE_BITS); // with NOFOLLOW_LINKS, Java may open it, which blocks for a FIFO
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path directory, @Nullable IOException failure)
                    throws IOException {
                if (failure != null) {
                    throw failure;
                }
                change(directory, DIRECTORY_BITS, NOFOLLOW_LINKS);
                return FileVisitResult.CONTINUE;
            }
        });
    }

    /** Returns whether the root of the volume belongs to the group. */
    boolean owns(Path volume) throws IOException {
        return Files.getAttribute(volume, "unix:gid").equals(group);
    }

    private void change(Path file, int bits, LinkOption... options) throws IOException {
        if (!matches(file, bits)) {
            int mode = mode(file);
            Files.setAttribute(file, "unix:gid", group, NOFOLLOW_LINKS);
            Files.setAttribute(file, "unix:mode", mode | bits, options);
        }
    }

    private boolean matches(Path file, int bits) throws IOException {
        return Files.getAttribute(file, "unix:gid", NOFOLLOW_LINKS).equals(group) && (mode(file) & bits) == bits;
    }

    private static int mode(Path file) throws IOException {
        return (int) Files.getAttribute(file, "unix:mode", NOFOLLOW_LINKS);
    }
}
