package io.davit.repository.blobstore;

import java.net.URI;
import java.util.Optional;

/**
 * A bucket, or a prefix within one, in Amazon S3 or an S3-compatible server.
 *
 * @param prefix the prefix of all object names, such as {@code clusters/west}; may be empty
 * @param endpoint the server's URL; defaults to Amazon's endpoint for the region
 * @param credentials default to those of the environment
 * @param caBundle the PEM-encoded CA certificates that verify the server; defaults to the JVM's trust store
 * @param profile the profile in the AWS configuration files that provides credentials if no others are given
 * @param pathStyle whether to use path-style instead of virtual-hosted-style requests; defaults to true if there is an
 *     endpoint
 */
public record S3Bucket(
        String name,
        String prefix,
        Optional<URI> endpoint,
        String region,
        Optional<Credentials> credentials,
        Optional<String> caBundle,
        Optional<String> profile,
        Optional<Boolean> pathStyle) {

    public static final String DEFAULT_REGION = "us-east-1";

    public record Credentials(String accessKeyId, String secretAccessKey, Optional<String> sessionToken) {

        @Override
        public String toString() {
            return accessKeyId;
        }
    }

    public static S3Bucket named(String name) {
        return new S3Bucket(
                name,
                "",
                Optional.empty(),
                DEFAULT_REGION,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    public S3Bucket withPrefix(String newPrefix) {
        return new S3Bucket(name, newPrefix, endpoint, region, credentials, caBundle, profile, pathStyle);
    }

    public S3Bucket withEndpoint(URI address) {
        return new S3Bucket(name, prefix, Optional.of(address), region, credentials, caBundle, profile, pathStyle);
    }

    public S3Bucket withRegion(String newRegion) {
        return new S3Bucket(name, prefix, endpoint, newRegion, credentials, caBundle, profile, pathStyle);
    }

    public S3Bucket withCredentials(String accessKeyId, String secretAccessKey) {
        return withCredentials(new Credentials(accessKeyId, secretAccessKey, Optional.empty()));
    }

    public S3Bucket withCredentials(Credentials newCredentials) {
        return new S3Bucket(name, prefix, endpoint, region, Optional.of(newCredentials), caBundle, profile, pathStyle);
    }

    String folder() {
        return RepositoryPrefixes.toFolder(prefix);
    }

    /** Returns the prefix as a folder, with its slashes unchanged. */
    String unnormalizedFolder() {
        return prefix.isEmpty() || prefix.endsWith("/") ? prefix : prefix + "/";
    }

    @Override
    public String toString() {
        return "s3://" + name + (prefix.isEmpty() ? "" : "/" + prefix);
    }
}
