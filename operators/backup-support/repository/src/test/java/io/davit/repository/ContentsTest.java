package io.davit.repository;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.repository.blobstore.MemoryPlace;
import io.davit.repository.chunk.Hash;
import io.davit.repository.crypto.Key;
import io.davit.repository.crypto.Secrets;
import io.davit.repository.index.Contents;
import io.davit.repository.index.EntryList;
import io.davit.repository.index.Item;
import io.davit.repository.index.ListWriter;
import io.davit.repository.pack.Blocks;
import io.davit.repository.pack.KnownChunks;
import io.davit.repository.pack.Location;
import io.davit.repository.pack.Packer;
import io.davit.repository.pack.Placed;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ContentsTest {

    private final MemoryPlace place = new MemoryPlace();
    private final Secrets secrets = new Secrets(new byte[Key.LENGTH]);
    private final Packer packer = new Packer(place, secrets, 1, new KnownChunks(), Map.of());
    private final Map<Hash, Location> written = new HashMap<>();

    private Location store(byte[] chunk) {
        Hash hash = Hash.of(chunk, chunk.length);
        Location location = packer.store(hash, chunk, true).location();
        written.put(hash, location);
        return location;
    }

    /** Stores a content in small chunks, and lists them. */
    private byte[] cut(byte[] content, int size) {
        ListWriter list = new ListWriter();
        for (int from = 0; from < content.length; from += size) {
            byte[] chunk = Arrays.copyOfRange(content, from, Math.min(content.length, from + size));
            list.hash(Hash.of(chunk, chunk.length)).location(store(chunk));
        }
        return list.take();
    }

    /** The list of such a content is cut, too, in the middle of its records. */
    @Test
    void visitsAllChunksOfAContentOfManyGigabytes() throws IOException {
        byte[] content = "as if it were many gigabytes".getBytes(UTF_8);
        Location top = store(cut(cut(content, 3), 50));
        Item large = new Item("large", content.length, Hash.of(content, content.length), 2, new Placed(top));
        EntryList.Root list = new EntryList(packer).write(List.of(large).iterator());
        packer.finish();

        Contents contents = new Contents(new Blocks(place, secrets), list);
        Map<Hash, Location> visited = new HashMap<>();
        contents.visit(visited::put);
        assertThat(visited).containsAllEntriesOf(written).hasSize(written.size() + 1);
        assertThat(contents.open(large).readAllBytes()).isEqualTo(content);
    }
}
