package io.davit.backup;

import io.davit.repository.index.Entry;
import io.davit.repository.restic.StoredVolume;
import io.davit.repository.restic.VolumeReader;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import io.davit.repository.run.RunReader;
import io.davit.repository.run.RunWriter;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** A run in memory, which is written and then read. */
public final class InMemoryRun implements RunWriter, RunReader {

    private final Map<String, byte[]> contentsByPath = new ConcurrentSkipListMap<>();
    private ObjectNode metadata = JsonNodeFactory.instance.objectNode();
    private Consumer<Entry> openListener = _ -> {};

    @Override
    public RunId id() {
        return new RunId("shop/nightly", "nightly-1");
    }

    @Override
    public void add(String path, byte[] content) {
        if (contentsByPath.putIfAbsent(path, content) != null) {
            throw new IllegalArgumentException(path + " is there already");
        }
    }

    @Override
    public void add(String path, InputStream content) throws IOException {
        add(path, content.readAllBytes());
    }

    /** Damages or adds a content. */
    public void put(String path, byte[] content) {
        contentsByPath.put(path, content);
    }

    public byte[] get(String path) {
        return Objects.requireNonNull(contentsByPath.get(path), path);
    }

    void onOpen(Consumer<Entry> listener) {
        openListener = listener;
    }

    public Stream<String> paths() {
        return contentsByPath.keySet().stream();
    }

    @Override
    public long totalBytes() {
        return contentsByPath.values().stream().mapToLong(each -> each.length).sum();
    }

    @Override
    public long storedBytes() {
        return totalBytes();
    }

    @Override
    public Run commit(ObjectNode runMetadata) {
        metadata = runMetadata;
        return run();
    }

    @Override
    public Run run() {
        return new Run(
                id(),
                Instant.EPOCH,
                Instant.EPOCH,
                contentsByPath.size(),
                totalBytes(),
                totalBytes(),
                metadata,
                Optional.empty());
    }

    @Override
    public Stream<Entry> entries() {
        return contentsByPath.entrySet().stream()
                .map(each -> new Entry(
                        each.getKey(), each.getValue().length, Integer.toHexString(Arrays.hashCode(each.getValue()))));
    }

    @Override
    public byte[] read(Entry entry) {
        return get(entry.path());
    }

    @Override
    public VolumeReader open(StoredVolume volume) {
        throw new IllegalArgumentException("the run has no restic repository");
    }

    @Override
    public InputStream open(Entry entry) {
        openListener.accept(entry);
        return new ByteArrayInputStream(read(entry));
    }

    @Override
    public void close() {
        // stays readable
    }
}
