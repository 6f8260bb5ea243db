package io.davit.repository.blobstore;

import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;

/** A place that lives as long as a test. */
public class InMemoryBlobStore implements BlobStore {

    public final ConcurrentNavigableMap<String, byte[]> files = new ConcurrentSkipListMap<>();

    @Override
    public boolean create(String name, byte[] content) {
        return files.putIfAbsent(name, content.clone()) == null;
    }

    @Override
    public byte[] readAllBytes(String name) {
        byte[] content = files.get(name);
        if (content == null) {
            throw new RepositoryException(Reason.Missing, this + "/" + name + " is missing");
        }
        return content.clone();
    }

    @Override
    public byte[] read(String name, long from, int length) {
        byte[] content = readAllBytes(name);
        int start = (int) Math.min(from, content.length);
        return Arrays.copyOfRange(content, start, Math.min(content.length, start + length));
    }

    @Override
    public List<BlobInfo> list(String prefix) {
        return files.tailMap(prefix).entrySet().stream()
                .takeWhile(file -> file.getKey().startsWith(prefix))
                .map(file -> new BlobInfo(file.getKey(), file.getValue().length))
                .toList();
    }

    @Override
    public void delete(String name) {
        files.remove(name);
    }

    @Override
    public String toString() {
        return "memory";
    }
}
