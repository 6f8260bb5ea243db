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
    private final MappedFile entriesFile = new MappedFile();

    /** A hash table with linear probing. A slot holds a blob's number plus one. */
    private MappedFile hashTable = new MappedFile();

    private final long multiplier = new SecureRandom().nextLong() | 1;
    private int tableBits = 10;
    private int blobCount;

    /** Adds a pack. A blob that is in several packs is found in the first. */
    public synchronized Pack addPack(ContentHash id, Iterator<Blob> blobs) {
        int first = blobCount;
        blobs.forEachRemaining(this::append);
        packIds.add(id);
        packs.add(new Pack(id, first, blobCount));
        return packs.getLast();
    }

    private void append(Blob blob) {
        entryBuffer(blobCount)
                .put(blob.id().bytes())
                .putInt(blob.isTree() ? 1 : 0)
                .putInt(blob.offset())
                .putInt(blob.length())
                .putInt(blob.uncompressedLength())
                .putInt(packs.size());
        insert(blobCount++);
        if (blobCount > 1L << (tableBits - 1)) {
            hashTable.close();
            hashTable = new MappedFile();
            tableBits += 2;
            IntStream.range(0, blobCount).forEach(this::insert);
        }
    }

    private void insert(int number) {
        Blob blob = getBlob(number);
        ByteBuffer slot = findSlot(blob.id(), blob.isTree());
        if (slot.getInt(0) == 0) {
            slot.putInt(0, number + 1);
        }
    }

    private ByteBuffer findSlot(ContentHash id, boolean tree) {
        long hash = (((id.word0() * multiplier + id.word1()) * multiplier + id.word2()) * multiplier + id.word3())
                * multiplier;
        for (long at = hash >>> (Long.SIZE - tableBits); ; at++) {
            ByteBuffer slot = hashTable.slice(at * Integer.BYTES, Integer.BYTES);
            Blob occupant = slot.getInt(0) == 0 ? null : getBlob(slot.getInt(0) - 1);
            if (occupant == null || (occupant.isTree() == tree && occupant.id().equals(id))) {
                return slot;
            }
        }
    }

    /** Returns the number of a blob, or {@link #ABSENT}. */
    public synchronized int find(ContentHash id, boolean tree) {
        return findSlot(id, tree).getInt(0) - 1;
    }

    public synchronized Blob getBlob(int number) {
        ByteBuffer entry = entryBuffer(number);
        return new Blob(ContentHash.read(entry), entry.getInt() == 1, entry.getInt(), entry.getInt(), entry.getInt());
    }

    public synchronized Pack getPackForBlob(int number) {
        return packs.get(entryBuffer(number).getInt(ENTRY_SIZE - Integer.BYTES));
    }

    public synchronized boolean hasPack(ContentHash id) {
        return packIds.contains(id);
    }

    public synchronized List<Pack> packs() {
        return List.copyOf(packs);
    }

    private ByteBuffer entryBuffer(int number) {
        if (number == ABSENT) {
            throw new FormatException("a blob is in none of the packs");
        }
        return entriesFile.slice((long) number * ENTRY_SIZE, ENTRY_SIZE);
    }

    @Override
    public synchronized void close() {
        entriesFile.close();
        hashTable.close();
    }
}
