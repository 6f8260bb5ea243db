package io.davit.kubelet.simulation.shell;

import io.davit.kubelet.simulation.shell.Disk.Entry;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/** The file system of a container: its root disk and the disks mounted in it. */
public final class ContainerFileSystem {

    private final Disk rootDisk;
    private final Map<String, Disk> disksByMountPath;

    /**
     * @param disksByMountPath the disks by mount path
     */
    public ContainerFileSystem(Disk rootDisk, Map<String, Disk> disksByMountPath) {
        this.rootDisk = rootDisk;
        this.disksByMountPath = Map.copyOf(disksByMountPath);
    }

    private record DiskLocation(Disk disk, String path) {}

    private DiskLocation locate(String path) {
        String nearest = "";
        for (String mount : disksByMountPath.keySet()) {
            if ((path.equals(mount) || path.startsWith(mount + "/")) && mount.length() > nearest.length()) {
                nearest = mount;
            }
        }
        Disk disk = disksByMountPath.get(nearest);
        return disk == null
                ? new DiskLocation(rootDisk, path.equals("/") ? "" : path)
                : new DiskLocation(disk, path.substring(nearest.length()));
    }

    /** Resolves a path to a normalized absolute one. */
    static String toAbsolute(String directory, String path) {
        Deque<String> parts = new ArrayDeque<>();
        for (String part : (path.startsWith("/") ? path : directory + "/" + path).split("/")) {
            if (part.equals("..")) {
                parts.pollLast();
            } else if (!part.isEmpty() && !part.equals(".")) {
                parts.add(part);
            }
        }
        return "/" + String.join("/", parts);
    }

    Optional<Entry> find(String path) {
        DiskLocation location = locate(path);
        Optional<Entry> found = location.disk().find(location.path());
        boolean above = disksByMountPath.keySet().stream().anyMatch(mount -> mount.startsWith(path + "/"));
        return found.isEmpty() && above ? Optional.of(new Entry(null, 0755, Instant.EPOCH, 0)) : found;
    }

    boolean isDirectory(String path) {
        return find(path).filter(Entry::isDirectory).isPresent();
    }

    /** Returns the sorted names in a directory. */
    List<String> list(String directory) {
        DiskLocation location = locate(directory);
        TreeSet<String> names = new TreeSet<>(location.disk().list(location.path()));
        String prefix = directory.equals("/") ? "/" : directory + "/";
        disksByMountPath.keySet().stream()
                .filter(mount -> mount.startsWith(prefix))
                .map(mount -> mount.substring(prefix.length()).split("/")[0])
                .forEach(names::add);
        return List.copyOf(names);
    }

    byte[] read(String path) throws FileException {
        Entry entry = find(path).orElseThrow(() -> new FileException(FileException.NO_SUCH_FILE_MESSAGE));
        if (entry.isDirectory()) {
            throw new FileException(FileException.IS_DIRECTORY_MESSAGE);
        }
        return entry.bytes();
    }

    void write(String path, byte[] content, int mode, Instant time) throws FileException {
        requireParentDirectory(path);
        if (isDirectory(path)) {
            throw new FileException(FileException.IS_DIRECTORY_MESSAGE);
        }
        DiskLocation location = locate(path);
        location.disk().write(location.path(), content, mode, time);
    }

    void makeDirectory(String path, Instant time) throws FileException {
        requireParentDirectory(path);
        DiskLocation location = locate(path);
        location.disk().makeDirectory(location.path(), 0755, time);
    }

    private void requireParentDirectory(String path) throws FileException {
        String above = path.substring(0, Math.max(1, path.lastIndexOf('/')));
        if (find(above).isEmpty()) {
            throw new FileException(FileException.NO_SUCH_FILE_MESSAGE);
        }
        if (!isDirectory(above)) {
            throw new FileException(FileException.NOT_DIRECTORY_MESSAGE);
        }
    }

    void remove(String path) throws FileException {
        DiskLocation location = locate(path);
        location.disk().remove(location.path());
    }

    /** Returns the content of a small file; empty if it does not exist. */
    String readString(String path) {
        try {
            return new String(read(path), StandardCharsets.UTF_8).strip();
        } catch (FileException e) {
            return "";
        }
    }
}
