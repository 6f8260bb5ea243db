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

    private final Disk own;
    private final Map<String, Disk> mounted;

    /**
     * @param mounted the disks by mount path
     */
    public ContainerFileSystem(Disk own, Map<String, Disk> mounted) {
        this.own = own;
        this.mounted = Map.copyOf(mounted);
    }

    private record Place(Disk disk, String path) {}

    private Place place(String path) {
        String nearest = "";
        for (String mount : mounted.keySet()) {
            if ((path.equals(mount) || path.startsWith(mount + "/")) && mount.length() > nearest.length()) {
                nearest = mount;
            }
        }
        Disk disk = mounted.get(nearest);
        return disk == null
                ? new Place(own, path.equals("/") ? "" : path)
                : new Place(disk, path.substring(nearest.length()));
    }

    /** Resolves a path to a normalized absolute one. */
    static String absolute(String directory, String path) {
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
        Place place = place(path);
        Optional<Entry> found = place.disk().find(place.path());
        boolean above = mounted.keySet().stream().anyMatch(mount -> mount.startsWith(path + "/"));
        return found.isEmpty() && above ? Optional.of(new Entry(null, 0755, Instant.EPOCH, 0)) : found;
    }

    boolean isDirectory(String path) {
        return find(path).filter(Entry::isDirectory).isPresent();
    }

    /** Returns the sorted names in a directory. */
    List<String> names(String directory) {
        Place place = place(directory);
        TreeSet<String> names = new TreeSet<>(place.disk().names(place.path()));
        String prefix = directory.equals("/") ? "/" : directory + "/";
        mounted.keySet().stream()
                .filter(mount -> mount.startsWith(prefix))
                .map(mount -> mount.substring(prefix.length()).split("/")[0])
                .forEach(names::add);
        return List.copyOf(names);
    }

    byte[] read(String path) throws FileException {
        Entry entry = find(path).orElseThrow(() -> new FileException(FileException.MISSING));
        if (entry.isDirectory()) {
            throw new FileException(FileException.DIRECTORY);
        }
        return entry.bytes();
    }

    void write(String path, byte[] content, int mode, Instant time) throws FileException {
        requireDirectoryOf(path);
        if (isDirectory(path)) {
            throw new FileException(FileException.DIRECTORY);
        }
        Place place = place(path);
        place.disk().write(place.path(), content, mode, time);
    }

    void makeDirectory(String path, Instant time) throws FileException {
        requireDirectoryOf(path);
        Place place = place(path);
        place.disk().makeDirectory(place.path(), 0755, time);
    }

    private void requireDirectoryOf(String path) throws FileException {
        String above = path.substring(0, Math.max(1, path.lastIndexOf('/')));
        if (find(above).isEmpty()) {
            throw new FileException(FileException.MISSING);
        }
        if (!isDirectory(above)) {
            throw new FileException(FileException.NOT_DIRECTORY);
        }
    }

    void remove(String path) throws FileException {
        Place place = place(path);
        place.disk().remove(place.path());
    }

    /** Returns the content of a small file; empty if it does not exist. */
    String text(String path) {
        try {
            return new String(read(path), StandardCharsets.UTF_8).strip();
        } catch (FileException e) {
            return "";
        }
    }
}
