package io.davit.operator.runtime;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.davit.storage.Store;
import io.davit.storage.memory.MemoryStore;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;

/** Opens the fixtures in {@code releases} that have a cluster's objects by their storage keys. */
final class ReleasedStores {

    private ReleasedStores() {}

    /** The objects exist before the server starts, so the cluster keeps its identity. */
    static TestServer serve(String fixture) throws IOException {
        Store store = MemoryStore.create();
        ObjectMapper json = new ObjectMapper();
        Path file = Path.of("src/test/resources/releases", fixture + ".json.gz");
        try (InputStream objects = new GZIPInputStream(Files.newInputStream(file))) {
            for (var object : json.readTree(objects).properties()) {
                store.compareAndSet(object.getKey(), 0, json.writeValueAsBytes(object.getValue()));
            }
        }
        return new TestServer(store);
    }
}
