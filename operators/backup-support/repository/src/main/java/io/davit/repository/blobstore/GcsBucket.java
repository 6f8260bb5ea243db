package io.davit.repository.blobstore;

import java.net.URI;
import java.util.Optional;

/**
 * A bucket, or a prefix within one, in Google Cloud Storage.
 *
 * @param prefix the prefix of all object names, such as {@code clusters/west}; may be empty
 * @param endpoint the root URL of the JSON API; defaults to Google's
 * @param caBundle PEM-encoded CA certificates to trust in addition to the JVM's
 */
public record GcsBucket(
        String name, String prefix, Optional<URI> endpoint, GcsCredentials credentials, Optional<String> caBundle) {

    /** @throws IllegalArgumentException if the name is invalid */
    public GcsBucket {
        if (!name.matches("[a-z0-9][-a-z0-9_.]{1,220}[a-z0-9]")) {
            throw new IllegalArgumentException(
                    "a bucket's name has at least 3 lowercase letters, digits, hyphens, underscores and dots");
        }
    }

    URI url() {
        return endpoint.orElseGet(() -> URI.create("https://storage.googleapis.com"));
    }

    @Override
    public String toString() {
        return "gs://" + name + (prefix.isEmpty() ? "" : "/" + prefix);
    }
}
