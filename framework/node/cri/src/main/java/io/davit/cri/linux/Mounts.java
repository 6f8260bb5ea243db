package io.davit.cri.linux;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.davit.model.internal.FileTrees;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.StructLayout;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;

/** Mounts and unmounts with system calls, so that starting a pod does not fork a process per volume. */
@SuppressWarnings("restricted")
public final class Mounts {

    private static final long MS_NOSUID_NODEV = 2 | 4;
    private static final long MS_BIND_RECURSIVE = 4096 | 16_384;
    private static final int MNT_DETACH_NOFOLLOW = 2 | 8;
    private static final long SYS_OPENAT2 = 437;
    private static final long AT_FDCWD = -100;
    private static final long O_PATH_CLOEXEC = 0x20_0000 | 0x8_0000;
    private static final long RESOLVE_BENEATH = 8;
    private static final int ENOENT = 2;

    private static final ValueLayout INT = ValueLayout.JAVA_INT;
    private static final ValueLayout LONG = ValueLayout.JAVA_LONG;
    private static final ValueLayout POINTER = ValueLayout.ADDRESS;
    private static final StructLayout CALL_STATE_LAYOUT = Linker.Option.captureStateLayout();

    private static final MethodHandle MOUNT =
            downcallHandle("mount", FunctionDescriptor.of(INT, POINTER, POINTER, POINTER, LONG, POINTER));
    private static final MethodHandle UMOUNT = downcallHandle("umount2", FunctionDescriptor.of(INT, POINTER, INT));
    private static final MethodHandle CLOSE = downcallHandle("close", FunctionDescriptor.of(INT, INT));
    private static final MethodHandle OPENAT2 =
            downcallHandle("syscall", FunctionDescriptor.of(LONG, LONG, LONG, POINTER, POINTER, LONG));

    private Mounts() {}

    /** Mounts a tmpfs on a directory, unless one is already mounted. A size of 0 uses the kernel's default. */
    public static void mountTmpfs(Path directory, long bytes) throws IOException {
        if (Files.getAttribute(directory, "unix:dev").equals(Files.getAttribute(directory.resolve(".."), "unix:dev"))) {
            callNative(
                    "mount tmpfs on " + directory,
                    MOUNT,
                    "tmpfs",
                    directory.toString(),
                    "tmpfs",
                    MS_NOSUID_NODEV,
                    bytes > 0 ? "size=" + bytes : "");
        }
    }

    /**
     * Bind-mounts a subpath of a volume on the target. Missing directories are created with the volume's mode.
     *
     * <p>Containers can write to the volume, so a symbolic link in it may point to the node's files, and may change at
     * any time. The kernel therefore resolves the path without leaving the volume, and the result is mounted by its
     * file descriptor.
     */
    public static void bindMountSubPath(Path volume, Path subPath, Path target) throws IOException {
        Deque<Long> open = new ArrayDeque<>();
        try {
            long root = openPathDescriptor(AT_FDCWD, volume.toString(), 0);
            open.push(root);
            for (int i = 0; i < subPath.getNameCount(); i++) {
                String part = subPath.subpath(0, i + 1).toString();
                try {
                    open.push(openPathDescriptor(root, part, RESOLVE_BENEATH));
                } catch (NoSuchFileException missing) {
                    Files.createDirectory(procFdPath(open.element()).resolve(subPath.getName(i)));
                    open.push(openPathDescriptor(root, part, RESOLVE_BENEATH));
                    Files.setAttribute(
                            procFdPath(open.element()), "unix:mode", Files.getAttribute(volume, "unix:mode"));
                }
            }
            Path source = procFdPath(open.element());
            unmountAndDelete(target);
            Files.createDirectories(target.getParent());
            if (Files.isDirectory(source)) {
                Files.createDirectory(target);
            } else {
                Files.createFile(target);
            }
            callNative("mount " + subPath, MOUNT, source.toString(), target.toString(), "", MS_BIND_RECURSIVE, "");
        } finally {
            for (long descriptor : open) {
                callNative("close", CLOSE, (int) descriptor);
            }
        }
    }

    /** Deletes a tree after unmounting everything in it, so that no mounted data is deleted. Symbolic links are not followed. */
    public static void unmountAndDelete(Path tree) throws IOException {
        if (!Files.exists(tree, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        for (List<Path> left = findMountPointsUnder(tree); !left.isEmpty(); left = findMountPointsUnder(tree)) {
            Path outermost = Collections.min(left, Comparator.comparingInt(Path::getNameCount));
            // Otherwise, unmounting below a recursive bind mount would propagate to its source.
            callNative("unshare " + outermost, MOUNT, "", outermost.toString(), "", (1L << 18) | 16_384, "");
            callNative("unmount " + outermost, UMOUNT, outermost.toString(), MNT_DETACH_NOFOLLOW);
        }
        FileTrees.delete(tree);
    }

    private static List<Path> findMountPointsUnder(Path tree) throws IOException {
        Path real = tree.toRealPath();
        return new String(Files.readAllBytes(Path.of("/proc/self/mountinfo")), UTF_8)
                .lines()
                .map(line -> Path.of(line.split(" ")[4]
                        .replace("\\040", " ")
                        .replace("\\011", "\t")
                        .replace("\\012", "\n")
                        .replace("\\134", "\\")))
                .filter(point -> point.startsWith(real))
                .toList();
    }

    private static Path procFdPath(long descriptor) {
        return Path.of("/proc/self/fd/" + descriptor);
    }

    private static long openPathDescriptor(long directory, String path, long resolve) throws IOException {
        return callNative(
                "open " + path,
                OPENAT2,
                SYS_OPENAT2,
                directory,
                path,
                new long[] {O_PATH_CLOEXEC, 0, resolve},
                3L * Long.BYTES);
    }

    private static MethodHandle downcallHandle(String name, FunctionDescriptor signature) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow(name), signature, Linker.Option.captureCallState("errno"));
    }

    private static long callNative(String action, MethodHandle function, Object... arguments) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(CALL_STATE_LAYOUT);
            List<Object> passed = new ArrayList<>(List.of(state));
            for (Object argument : arguments) {
                passed.add(
                        switch (argument) {
                            case String text -> arena.allocateFrom(text);
                            case long[] struct -> arena.allocateFrom(ValueLayout.JAVA_LONG, struct);
                            default -> argument;
                        });
            }
            long result = invoke(function, passed);
            if (result >= 0) {
                return result;
            }
            int errno = state.get(
                    ValueLayout.JAVA_INT, CALL_STATE_LAYOUT.byteOffset(MemoryLayout.PathElement.groupElement("errno")));
            throw errno == ENOENT
                    ? new NoSuchFileException(action)
                    : new IOException(action + ": " + describeErrno(errno));
        }
    }

    private static long invoke(MethodHandle function, List<Object> arguments) {
        try {
            return ((Number) function.invokeWithArguments(arguments)).longValue();
        } catch (Throwable e) {
            throw new IllegalStateException("a system call was declared wrongly", e);
        }
    }

    private static String describeErrno(int errno) {
        return switch (errno) {
            case 1, 13 -> "operation not permitted";
            case 18 -> "the path leads out of the volume";
            case 20 -> "not a directory";
            case 38 -> "not implemented: Linux 5.6 or later is needed";
            default -> "errno " + errno;
        };
    }
}
