package io.davit.kubelet.simulation.shell;

import java.time.Instant;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The in-memory contents of one volume, or of a single file. Paths start with a slash; the root's path is empty. */
public final class Disk {

    /** The total capacity of all disks in this process. */
    private static final long MAX_TOTAL_BYTES = 64L << 20;

    private static final int ENTRY_OVERHEAD_BYTES = 200;
    private static final AtomicLong USED_BYTES = new AtomicLong();

    private final boolean readOnly;
    private final NavigableMap<String, Entry> entriesByPath = new ConcurrentSkipListMap<>();

    /**
     * A file or a directory.
     *
     * @param content null for a directory
     */
    record Entry(@Nullable Supplier<byte[]> content, int mode, Instant modifiedAt, long size) {

        boolean isDirectory() {
            return content == null;
        }

        byte[] bytes() {
            return content == null ? new byte[0] : content.get();
        }
    }

    private Disk(boolean readOnly) {
        this.readOnly = readOnly;
    }

    public static Disk writable() {
        return new Disk(false);
    }

    /** Returns a read-only disk, to be populated with {@link #addFile}. */
    public static Disk readOnly() {
        return new Disk(true);
    }

    /** Adds a file and its parent directories, even to a read-only disk. The content is produced when it is read. */
    public Disk addFile(String path, int mode, Instant time, Supplier<byte[]> content) {
        for (int slash = path.indexOf('/', 1); slash > 0; slash = path.indexOf('/', slash + 1)) {
            entriesByPath.putIfAbsent(path.substring(0, slash), new Entry(null, 0755, time, 0));
        }
        entriesByPath.put(path, new Entry(content, mode, time, 0));
        return this;
    }

    /** Adds an empty directory, even to a read-only disk. */
    public void addDirectory(String path, Instant time) {
        entriesByPath.putIfAbsent(path, new Entry(null, 0755, time, 0));
    }

    Optional<Entry> find(String path) {
        Entry entry = entriesByPath.get(path);
        return entry == null && path.isEmpty()
                ? Optional.of(new Entry(null, 0755, Instant.EPOCH, 0))
                : Optional.ofNullable(entry);
    }

    /** Returns the names of a directory's direct children. */
    List<String> list(String directory) {
        String prefix = directory + "/";
        return entriesByPath.tailMap(prefix, false).keySet().stream()
                .takeWhile(path -> path.startsWith(prefix))
                .map(path -> path.substring(prefix.length()))
                .filter(name -> !name.contains("/"))
                .toList();
    }

    void write(String path, byte[] content, int mode, Instant time) throws FileException {
        put(path, new Entry(() -> content, mode, time, content.length + ENTRY_OVERHEAD_BYTES));
    }

    void makeDirectory(String path, int mode, Instant time) throws FileException {
        put(path, new Entry(null, mode, time, ENTRY_OVERHEAD_BYTES));
    }

    private void put(String path, Entry entry) throws FileException {
        if (readOnly) {
            throw new FileException(FileException.READ_ONLY_MESSAGE);
        }
        if (USED_BYTES.addAndGet(entry.size()) > MAX_TOTAL_BYTES) {
            USED_BYTES.addAndGet(-entry.size());
            throw new FileException(FileException.NO_SPACE_MESSAGE);
        }
        Entry old = entriesByPath.put(path, entry);
        USED_BYTES.addAndGet(old == null ? 0 : -old.size());
    }

    /** Removes a path recursively. */
    void remove(String path) throws FileException {
        if (readOnly) {
            throw new FileException(FileException.READ_ONLY_MESSAGE);
        }
        entriesByPath.entrySet().removeIf(each -> {
            boolean removed = each.getKey().equals(path) || each.getKey().startsWith(path + "/");
            USED_BYTES.addAndGet(removed ? -each.getValue().size() : 0);
            return removed;
        });
    }

    /** Deletes all files and releases their space. */
    public void clear() {
        entriesByPath.values().removeIf(entry -> {
            USED_BYTES.addAndGet(-entry.size());
            return true;
        });
    }
}
