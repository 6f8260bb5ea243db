package io.davit.repository.blobstore;

import io.davit.repository.blobstore.Protection.Lock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.ObjectLockConfiguration;
import software.amazon.awssdk.services.s3.model.ObjectLockLegalHoldStatus;
import software.amazon.awssdk.services.s3.model.ObjectLockRetentionMode;
import software.amazon.awssdk.services.s3.model.ObjectLockRule;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Reads whether an object is versioned, and its S3 Object Lock. */
record S3Locks(S3Client client, String bucket) {

    Protection read(String key) {
        HeadObjectResponse object;
        try {
            object = client.headObject(head -> head.bucket(bucket).key(key));
        } catch (S3Exception e) {
            if (e.statusCode() == 404) {
                return new Protection.Unknown();
            }
            throw e;
        }
        boolean hasVersion = object.versionId() != null && !object.versionId().equals(S3Versions.NULL_ID);
        // Versioning may have been enabled since the object was written, and then keeps it too.
        return hasVersion || isVersioningEnabled()
                ? new Protection.Versioned(readLock(key, object))
                : new Protection.Unversioned();
    }

    /** Without the permission to ask, the object's own version ID decides. */
    private boolean isVersioningEnabled() {
        return ask(
                        () -> "Enabled"
                                .equals(client.getBucketVersioning(get -> get.bucket(bucket))
                                        .statusAsString()),
                        false)
                .orElse(false);
    }

    /** HeadObject omits a lock that the caller may not read, so only these requests can prove that there is none. */
    private Lock readLock(String key, HeadObjectResponse object) {
        Optional<Lock> hold = ask(() -> readLegalHold(key), new Lock.None());
        if (hold.orElse(null) instanceof Lock.LegalHold held) {
            return held;
        }
        Lock retention = ask(() -> readRetention(key), new Lock.None()).orElseGet(Lock.Unreadable::new);
        if (retention instanceof Lock.None && Versity.hasSent(object)) {
            retention = ask(() -> readDefaultRetention(object.lastModified()), new Lock.None())
                    .orElseGet(Lock.Unreadable::new);
        }
        return retention instanceof Lock.None && hold.isEmpty() ? new Lock.Unreadable() : retention;
    }

    private Lock readLegalHold(String key) {
        var hold = client.getObjectLegalHold(get -> get.bucket(bucket).key(key)).legalHold();
        return hold != null && hold.status() == ObjectLockLegalHoldStatus.ON ? new Lock.LegalHold() : new Lock.None();
    }

    private Lock readRetention(String key) {
        var retention =
                client.getObjectRetention(get -> get.bucket(bucket).key(key)).retention();
        return retention == null || retention.retainUntilDate() == null
                ? new Lock.None()
                : new Lock.Retention(
                        retention.mode() == ObjectLockRetentionMode.COMPLIANCE, retention.retainUntilDate());
    }

    private Lock readDefaultRetention(Instant written) {
        return Optional.ofNullable(client.getObjectLockConfiguration(get -> get.bucket(bucket))
                        .objectLockConfiguration())
                .map(ObjectLockConfiguration::rule)
                .map(ObjectLockRule::defaultRetention)
                .<Lock>map(retention -> new Lock.Retention(
                        retention.mode() == ObjectLockRetentionMode.COMPLIANCE,
                        written.atOffset(ZoneOffset.UTC)
                                .plusYears(Objects.requireNonNullElse(retention.years(), 0))
                                .plusDays(Objects.requireNonNullElse(retention.days(), 0))
                                .toInstant()))
                .orElseGet(Lock.None::new);
    }

    /**
     * Returns empty if the request is forbidden.
     *
     * @param absent the result if the object, the bucket or the server lacks the feature
     */
    private static <T> Optional<T> ask(Supplier<T> request, T absent) {
        try {
            return Optional.of(request.get());
        } catch (S3Exception e) {
            return switch (e.statusCode()) {
                case 403 -> Optional.empty();
                case 400, 404, 405, 501 -> Optional.of(absent);
                default -> throw e;
            };
        }
    }
}
