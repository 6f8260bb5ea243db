package io.davit.repository.restic.format;

import io.davit.repository.chunk.ContentHash;
import io.davit.repository.transfer.MappedFile;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Locates blobs by their hash, and numbers them. The entries are in temporary files, so a blob takes no heap. Thread-safe. */
public final class BlobIndex implements AutoCloseable {

    public static final int ABSENT = -1;

    private static final int ENTRY_SIZE = 52;

    /** A pack, whose blobs have the numbers from {@code first} to just before {@code end}. */
    public record Pack(ContentHash id, int first, int end) {

        public IntStream blobs() {
            return IntStream.range(first, end);
        }
    }

    private final List<Pack> packs = new ArrayList<>();
    private final Set<ContentHash> packIds = new HashSet<>();
    private final MappedFile entries = new MappedFile();

    /** A hash table with linear probing. A slot holds a blob's number plus one. */
    private MappedFile table = new MappedFile();

    private final long multiplier = new SecureRandom().nextLong() | 1;
    private int tableBits = 10;
    private int count;

    /** Adds a pack. A blob that is in several packs is found in the first. */
    public synchronized Pack addPack(ContentHash id, Iterator<Blob> blobs) {
        int first = count;
        blobs.forEachRemaining(this::append);
        packIds.add(id);
        packs.add(new Pack(id, first, count));
        return packs.getLast();
    }

    private void append(Blob blob) {
        entry(count)
                .put(blob.id().bytes())
                .putInt(blob.isTree() ? 1 : 0)
                .putInt(blob.offset())
                .putInt(blob.length())
                .putInt(blob.uncompressedLength())
                .putInt(packs.size());
        insert(count++);
        if (count > 1L << (tableBits - 1)) {
            table.close();
            table = new MappedFile();
            tableBits += 2;
            IntStream.range(0, count).forEach(this::insert);
        }
    }

    private void insert(int number) {
        Blob blob = blob(number);
        ByteBuffer slot = findSlot(blob.id(), blob.isTree());
        if (slot.getInt(0) == 0) {
            slot.putInt(0, number + 1);
        }
    }

    private ByteBuffer findSlot(ContentHash id, boolean tree) {
        long hash = (((id.first() * multiplier + id.second()) * multiplier + id.third()) * multiplier + id.fourth())
                * multiplier;
        for (long at = hash >>> (Long.SIZE - tableBits); ; at++) {
            ByteBuffer slot = table.slice(at * Integer.BYTES, Integer.BYTES);
            Blob occupant = slot.getInt(0) == 0 ? null : blob(slot.getInt(0) - 1);
            if (occupant == null || (occupant.isTree() == tree && occupant.id().equals(id))) {
                return slot;
            }
        }
    }

    /** Returns the number of a blob, or {@link #ABSENT}. */
    public synchronized int find(ContentHash id, boolean tree) {
        return findSlot(id, tree).getInt(0) - 1;
    }

    public synchronized Blob blob(int number) {
        ByteBuffer entry = entry(number);
        return new Blob(ContentHash.read(entry), entry.getInt() == 1, entry.getInt(), entry.getInt(), entry.getInt());
    }

    public synchronized Pack packOf(int number) {
        return packs.get(entry(number).getInt(ENTRY_SIZE - Integer.BYTES));
    }

    public synchronized boolean hasPack(ContentHash id) {
        return packIds.contains(id);
    }

    public synchronized List<Pack> packs() {
        return List.copyOf(packs);
    }

    private ByteBuffer entry(int number) {
        if (number == ABSENT) {
            throw new FormatException("a blob is in none of the packs");
        }
        return entries.slice((long) number * ENTRY_SIZE, ENTRY_SIZE);
    }

    @Override
    public synchronized void close() {
        entries.close();
        table.close();
    }
}
