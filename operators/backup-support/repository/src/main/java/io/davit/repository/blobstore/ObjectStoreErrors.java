package io.davit.repository.blobstore;

import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Translates the failure of one request to an object store, so that all stores report the same reasons and remedies.
 *
 * @param storeName the name of the store
 * @param verb the operation, such as {@code read}
 * @param fileName the name of the file
 */
record ObjectStoreErrors(String storeName, String verb, String fileName) {

    private static final int MAX_DETAIL_LENGTH = 400;
    private static final int MAX_CAUSES = 20;

    RepositoryException missingFile() {
        return new RepositoryException(Reason.Missing, storeName + "/" + fileName + " is missing");
    }

    /** @param bucket its kind and name, such as {@code container backups} */
    static RepositoryException missingBucket(String bucket) {
        return new RepositoryException(Reason.Missing, bucket + " does not exist; create it first");
    }

    /**
     * Translates an error response.
     *
     * @param code the provider's error code, such as {@code AccessDenied}
     */
    RepositoryException fromResponse(int status, @Nullable String code) {
        String errorCode = Objects.requireNonNullElse(code, "");
        String response = ("the server responded with " + status + " " + errorCode).strip();
        String lower = errorCode.toLowerCase(Locale.ROOT);
        if (status == 507) {
            return newException(Reason.NoSpace, response, "free up space on the server, or keep fewer runs");
        }
        if (status == 408 || status == 429 || status >= 500) {
            return newException(Reason.Unavailable, response, "try again later");
        }
        if (lower.contains("quota")) {
            return newException(Reason.NoSpace, response, "raise the quota, or keep fewer runs");
        }
        if (lower.equals("invalidobjectstate") || lower.equals("blobarchived")) {
            return newException(Reason.Denied, response, "the file is archived: move it to an online storage class");
        }
        if (lower.startsWith("blobimmutable")) {
            return newException(Reason.Denied, response, "wait until the immutability policy allows it");
        }
        if (lower.equals("invalidstorageclass")) {
            return newException(Reason.Denied, response, "use a storage class that the server supports");
        }
        if (lower.startsWith("kms")) {
            return newException(Reason.Denied, response, "check the KMS key and its policy");
        }
        return status == 400 || status == 401 || status == 403
                ? newException(Reason.Denied, response, "check the credentials and their permissions")
                : newException(Reason.Unavailable, response, "check the endpoint, or try again later");
    }

    /** Translates a request that got no usable response. */
    RepositoryException unreachable(String detail) {
        return newException(Reason.Unavailable, detail, "check the endpoint, the CA bundle and the network");
    }

    /** Translates an identity provider's denial of a token request. */
    RepositoryException tokenDenied(String detail) {
        return newException(Reason.Denied, "cannot get an access token: " + detail, "check the credentials");
    }

    /** @param detail may come from a server, so only the beginning of its first line is used */
    RepositoryException newException(Reason reason, String detail, String remedy) {
        String line = detail.lines().findFirst().orElse("").replaceAll("\\p{Cntrl}", " ");
        return new RepositoryException(
                reason,
                "cannot %s %s/%s: %s; %s"
                        .formatted(
                                verb,
                                storeName,
                                fileName,
                                line.substring(0, Math.min(line.length(), MAX_DETAIL_LENGTH)),
                                remedy));
    }

    /** Describes a network error. The JDK's HTTP client gives some of them no message. */
    static String describe(Throwable thrown) {
        if (findCause(thrown, UnknownHostException.class).isPresent()
                || findCause(thrown, UnresolvedAddressException.class).isPresent()) {
            return "the host name cannot be resolved";
        }
        Optional<ConnectException> rejected = findCause(thrown, ConnectException.class);
        if (rejected.isPresent()) {
            return Objects.requireNonNullElse(rejected.get().getMessage(), "Connection refused");
        }
        return causes(thrown)
                .map(Throwable::getMessage)
                .filter(Objects::nonNull)
                .reduce((_, inner) -> inner)
                .orElseGet(() -> thrown.getClass().getSimpleName());
    }

    /** Returns the first exception of this type in a chain of causes. */
    static <T> Optional<T> findCause(Throwable thrown, Class<T> type) {
        return causes(thrown).filter(type::isInstance).map(type::cast).findFirst();
    }

    private static Stream<Throwable> causes(Throwable thrown) {
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES);
    }
}
