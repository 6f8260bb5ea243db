package io.davit.storage.embedded;

import io.davit.storage.Change;
import io.davit.storage.Entry;
import io.davit.storage.Outcome;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Random;

/**
 * Writes to a store from several threads until it is killed, and reports watch events and acknowledged writes on its
 * standard output. Each report is one write to the pipe, so all reports before the kill arrive.
 */
final class CrashWriter {

    static final byte REPORT_READY = 'r';
    static final byte REPORT_PUBLISHED = 't';
    static final byte REPORT_ACKNOWLEDGED = 'a';

    private static final int KEY_COUNT = 40;
    private static final int WRITER_COUNT = 4;

    private final FileOutputStream out = new FileOutputStream(FileDescriptor.out);
    private final EmbeddedStore store;

    private CrashWriter(EmbeddedStore store) {
        this.store = store;
    }

    /** @param arguments the directory, a seed, and the revision that may be compacted at most */
    public static void main(String[] arguments) {
        CrashWriter writer = new CrashWriter(EmbeddedStore.open(Path.of(arguments[0])));
        writer.run(Long.parseLong(arguments[1]), Long.parseLong(arguments[2]));
    }

    private void run(long seed, long maxCompactRevision) {
        store.watch("", store.revision(), change -> report(REPORT_PUBLISHED, change));
        report(REPORT_READY, new Change("", store.revision(), null, null));
        for (int i = 0; i < WRITER_COUNT; i++) {
            Random random = new Random(seed + i);
            new Thread(() -> writeForever(random)).start();
        }
        compactInRandomSteps(new Random(seed), maxCompactRevision);
    }

    private void compactInRandomSteps(Random random, long maxCompactRevision) {
        long compacted = store.compactedRevision();
        while (compacted < maxCompactRevision) {
            compacted = Math.min(maxCompactRevision, compacted + 1 + random.nextInt(200));
            store.compact(compacted);
        }
    }

    @SuppressWarnings("InfiniteLoopStatement")
    private void writeForever(Random random) {
        while (true) {
            String key = "/crash/" + random.nextInt(KEY_COUNT);
            long expected = store.get(key).map(Entry::modRevision).orElse(0L);
            byte[] value = random.nextInt(5) == 0 ? null : randomValue(random);
            if (store.compareAndSet(key, expected, value) instanceof Outcome.Committed(long revision)) {
                Entry entry = value == null ? null : new Entry(key, value, 0, revision);
                report(REPORT_ACKNOWLEDGED, new Change(key, revision, entry, null));
            }
        }
    }

    private static byte[] randomValue(Random random) {
        byte[] value = new byte[random.nextInt(20) == 0 ? 40_000 : 8 + random.nextInt(1500)];
        random.nextBytes(value);
        return value;
    }

    private void report(byte kind, Change change) {
        try {
            ByteArrayOutputStream line = new ByteArrayOutputStream(64);
            DataOutputStream fields = new DataOutputStream(line);
            fields.writeByte(kind);
            fields.writeLong(change.revision());
            fields.writeInt(
                    fingerprint(change.entry() == null ? null : change.entry().value()));
            byte[] key = change.key().getBytes(StandardCharsets.UTF_8);
            fields.writeByte(key.length);
            fields.write(key);
            byte[] bytes = line.toByteArray();
            synchronized (out) {
                out.write(bytes);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a hash of the value, or 0 for a deletion. */
    static int fingerprint(byte @org.jspecify.annotations.Nullable [] value) {
        return value == null ? 0 : java.util.Arrays.hashCode(value) | 1;
    }
}
