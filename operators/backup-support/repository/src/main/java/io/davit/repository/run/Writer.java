package io.davit.repository.run;

import io.davit.repository.blobstore.Place;
import io.davit.repository.chunk.Cutter;
import io.davit.repository.chunk.Hash;
import io.davit.repository.crypto.Documents;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import io.davit.repository.index.EntryList;
import io.davit.repository.index.Item;
import io.davit.repository.index.ItemSorter;
import io.davit.repository.index.ListWriter;
import io.davit.repository.pack.Packer;
import io.davit.repository.pack.Placed;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Writes a run whose marker already exists. Thread-safe. */
public final class Writer implements RunWriter {

    private final Place place;
    private final Documents documents;
    private final InstantSource clock;
    private final RunId id;
    private final Optional<Origin> origin;
    private final Slot slot;
    private final Mark mark;
    private final Cutter cutter;
    private final Packer packer;
    private final ItemSorter items;
    private final Instant started;
    private final AtomicLong added = new AtomicLong();
    private boolean decided;

    public Writer(
            Place place,
            Documents documents,
            InstantSource clock,
            RunId id,
            Optional<Origin> origin,
            Slot slot,
            Mark mark,
            Cutter cutter,
            Packer packer) {
        this.place = place;
        this.documents = documents;
        this.clock = clock;
        this.id = id;
        this.origin = origin;
        this.slot = slot;
        this.mark = mark;
        this.cutter = cutter;
        this.packer = packer;
        this.items = new ItemSorter(packer::placeAll);
        this.started = clock.instant();
    }

    @Override
    public RunId id() {
        return id;
    }

    @Override
    public void add(String path, byte[] content) {
        if (content.length > Cutter.SMALLEST) {
            try {
                add(path, new ByteArrayInputStream(content));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        } else {
            mark.goOn();
            Hash hash = Hash.of(content, content.length);
            add(new Item(path, content.length, hash, 0, packer.store(hash, content, false)));
        }
    }

    @Override
    public void add(String path, InputStream content) throws IOException {
        Chunked whole = cut(content);
        Chunked chunked = whole;
        int depth = 0;
        while (chunked.single == null) {
            depth++;
            chunked = cut(new ByteArrayInputStream(chunked.list.take()));
        }
        add(new Item(path, whole.size, whole.hash(), depth, chunked.single));
    }

    private Chunked cut(InputStream content) throws IOException {
        Chunked chunked = new Chunked();
        cutter.cut(content, chunked);
        return chunked;
    }

    /** Stores an entry chunk by chunk. While a chunk is stored, another thread adds it to the entry's hash. */
    private final class Chunked implements Cutter.Chunks {

        private final ListWriter list = new ListWriter();
        private final MessageDigest digest = Hash.digest();
        private CompletableFuture<Void> digested = CompletableFuture.completedFuture(null);
        private long size;
        private @Nullable Hash onlyHash;
        private @Nullable Placed single;

        @Override
        public void next(byte[] chunk, boolean only) {
            mark.goOn();
            size += chunk.length;
            if (!only) {
                digested = digested.thenRunAsync(
                        () -> Hash.update(digest, chunk, 0, chunk.length), Thread::startVirtualThread);
            }
            Hash hash = Hash.of(chunk, chunk.length);
            Placed placed = packer.store(hash, chunk, !only);
            if (only) {
                onlyHash = hash;
                single = placed;
            } else {
                list.hash(hash).location(placed.location());
            }
            digested.join();
        }

        Hash hash() {
            return onlyHash == null ? Hash.of(digest) : onlyHash;
        }
    }

    private void add(Item item) {
        added.addAndGet(item.size());
        synchronized (items) {
            items.add(item);
        }
    }

    @Override
    public long bytes() {
        return added.get();
    }

    @Override
    public long storedBytes() {
        return packer.stored();
    }

    @Override
    public Run commit(ObjectNode facts) {
        Counted sorted = new Counted(items.sorted());
        EntryList.Root list = new EntryList(packer).write(sorted);
        packer.finish();
        ObjectNode recorded = facts.deepCopy();
        origin.ifPresent(each -> recorded.put(Run.CLUSTER, each.cluster()).put(Run.CLUSTER_REVISION, each.revision()));
        Run run = new Run(
                id,
                started,
                clock.instant(),
                sorted.entries,
                sorted.bytes,
                packer.stored(),
                recorded,
                Optional.empty());
        // The manifest may be created even if the response is lost.
        decided = true;
        if (!documents.create(slot.manifest(), new Manifest(run, list, packer.packs()).toJson())) {
            decided = false;
            throw new RepositoryException(
                    Reason.Abandoned,
                    "run " + id
                            + " was abandoned, because it was started again or was idle for too long; retry it unless another "
                            + "attempt is running");
        }
        tidy(() -> Mark.remove(place, slot));
        return run;
    }

    /** Deletes everything that was written, unless the run was committed. */
    @Override
    public void close() {
        if (decided) {
            packer.close();
        } else {
            decided = true;
            tidy(() -> {
                packer.undo();
                Mark.remove(place, slot);
            });
        }
    }

    /** Runs a best-effort cleanup. The next garbage collection deletes whatever it leaves behind. */
    private static void tidy(Runnable removal) {
        try {
            removal.run();
        } catch (RepositoryException leftToCollections) {
            return;
        }
    }

    private static final class Counted implements Iterator<Item> {

        private final Iterator<Item> items;
        private long entries;
        private long bytes;

        Counted(Iterator<Item> items) {
            this.items = items;
        }

        @Override
        public boolean hasNext() {
            return items.hasNext();
        }

        @Override
        public Item next() {
            Item item = items.next();
            entries++;
            bytes += item.size();
            return item;
        }
    }
}
