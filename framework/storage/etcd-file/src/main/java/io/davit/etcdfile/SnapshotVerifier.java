package io.davit.etcdfile;

import io.davit.etcdfile.Finding.Kind;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Runs all integrity checks that are possible without the source etcd cluster. */
final class SnapshotVerifier {

    private static final int CHUNK_SIZE = 1024 * 1024;

    /** The problems that make a checksum finding meaningless. */
    private static final Set<Kind> FINDINGS_THAT_SKIP_CHECKSUM = Set.of(Kind.CUT_OFF, Kind.NOT_A_SNAPSHOT);

    private final SnapshotFile file;
    private final List<Finding> findings = new ArrayList<>();

    SnapshotVerifier(SnapshotFile file) {
        this.file = file;
    }

    List<Finding> verify() {
        CompletableFuture<Optional<Finding>> checksum = CompletableFuture.supplyAsync(this::verifyChecksum);
        runCheck(this::verifyDatabase);
        Optional<Finding> mismatch = checksum.join();
        if (findings.stream().noneMatch(finding -> FINDINGS_THAT_SKIP_CHECKSUM.contains(finding.kind()))) {
            mismatch.ifPresent(findings::add);
        }
        return List.copyOf(findings);
    }

    private void verifyDatabase() {
        PageTraversal pages = new PageTraversal(file);
        BoltMeta.findCorruption(file, pages.meta()).ifPresent(findings::add);
        pages.requireNotTruncated(pages.meta().pageCount() - 1);
        BucketCursor buckets = pages.openRootBucket();
        boolean hasKeyBucket = false;
        while (buckets.next()) {
            String name = buckets.keyAsString();
            if (!buckets.isBucket()) {
                throw file.corruptionError(buckets.valueOffset(), "expected a bucket");
            }
            if (RevisionCursor.isKeyBucket(name)) {
                hasKeyBucket = true;
                runCheck(() -> KeyHistoryCheck.check(file, new RevisionCursor(file, buckets.openNestedBucket())));
            } else {
                runCheck(() -> verifyBucket(buckets.openNestedBucket()));
            }
        }
        if (!hasKeyBucket) {
            throw RevisionCursor.missingBucketError(file);
        }
        if (findings.isEmpty()) {
            Freelist.check(pages);
        }
    }

    private static void verifyBucket(BucketCursor bucket) {
        while (bucket.nextValue()) {
            // Advancing the cursor performs the checks.
        }
    }

    private void runCheck(Runnable part) {
        try {
            part.run();
        } catch (DamagedException e) {
            findings.add(e.finding());
        }
    }

    private Optional<Finding> verifyChecksum() {
        if (!file.hasChecksum()) {
            return Optional.of(file.invalidFileError(
                            Kind.NO_CHECKSUM,
                            "has no SHA-256 checksum, so its integrity cannot be verified; etcd restores it only"
                                    + " with --skip-hash-check")
                    .finding());
        }
        try {
            ByteBuffer expected = ByteBuffer.allocate(SnapshotFile.CHECKSUM_SIZE);
            file.read(expected, file.databaseSize());
            return Arrays.equals(expected.array(), computeChecksum())
                    ? Optional.empty()
                    : Optional.of(file.invalidFileError(
                                    Kind.WRONG_CHECKSUM,
                                    "has changed since it was saved: its content does not match its SHA-256 checksum")
                            .finding());
        } catch (DamagedException e) {
            return Optional.of(e.finding());
        }
    }

    private byte[] computeChecksum() {
        MessageDigest digest = sha256();
        ByteBuffer chunk = ByteBuffer.allocate(CHUNK_SIZE);
        for (long at = 0; at < file.databaseSize(); at += chunk.limit()) {
            chunk.clear().limit((int) Math.min(CHUNK_SIZE, file.databaseSize() - at));
            file.read(chunk, at);
            digest.update(chunk.flip());
        }
        return digest.digest();
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
