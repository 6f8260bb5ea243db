package io.davit.repository.blobstore;

import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;

/**
 * Recognizes the Versity S3 Gateway, whose versions and locks differ from Amazon's. It lists a noncurrent version with the
 * time at which it was replaced, and a delete marker with the time of the version that it hides. It enforces a bucket's
 * default retention without recording it on the objects.
 */
final class Versity {

    private static final String BASE32_DIGITS = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
    private static final int ULID_LENGTH = 26;
    private static final int ULID_TIME_LENGTH = 10;

    private Versity() {}

    static boolean hasSent(HeadObjectResponse object) {
        return creationTime(object.versionId()).isPresent()
                || object.sdkHttpResponse().matchingHeaders("Server").contains("VERSITYGW");
    }

    /** Returns the time in one of its version IDs, which are ULIDs; empty for the IDs of other servers. */
    static Optional<Instant> creationTime(@Nullable String versionId) {
        if (versionId == null
                || versionId.length() != ULID_LENGTH
                || !versionId.startsWith("0")
                || versionId.chars().anyMatch(digit -> BASE32_DIGITS.indexOf(digit) < 0)) {
            return Optional.empty();
        }
        return Optional.of(Instant.ofEpochMilli(versionId
                .chars()
                .limit(ULID_TIME_LENGTH)
                .mapToLong(BASE32_DIGITS::indexOf)
                .reduce(0, (millis, digit) -> millis * BASE32_DIGITS.length() + digit)));
    }
}
