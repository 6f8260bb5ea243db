package io.davit.repository.blobstore;

import java.net.URI;
import java.util.Optional;

/**
 * A bucket, or a part of one, of Amazon S3 or another server with its API.
 *
 * @param prefix the beginning of all names in it, such as {@code clusters/west}; may be empty
 * @param endpoint the server's address; without it, Amazon's for the region
 * @param credentials without them, those of the environment
 * @param caBundle the certificates that the server's is trusted by, as PEM; without it, those of the JVM
 * @param profile of the AWS configuration files that has the credentials, if there are no others
 * @param pathStyle whether the bucket is named in the path instead of the host name; by default it is if there is an endpoint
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

    public S3Bucket withPrefix(String names) {
        return new S3Bucket(name, names, endpoint, region, credentials, caBundle, profile, pathStyle);
    }

    public S3Bucket withEndpoint(URI address) {
        return new S3Bucket(name, prefix, Optional.of(address), region, credentials, caBundle, profile, pathStyle);
    }

    public S3Bucket withRegion(String place) {
        return new S3Bucket(name, prefix, endpoint, place, credentials, caBundle, profile, pathStyle);
    }

    public S3Bucket withCredentials(String accessKeyId, String secretAccessKey) {
        return withCredentials(new Credentials(accessKeyId, secretAccessKey, Optional.empty()));
    }

    public S3Bucket withCredentials(Credentials given) {
        return new S3Bucket(name, prefix, endpoint, region, Optional.of(given), caBundle, profile, pathStyle);
    }

    public S3Bucket withProfile(String given) {
        return new S3Bucket(name, prefix, endpoint, region, credentials, caBundle, Optional.of(given), pathStyle);
    }

    public S3Bucket withPathStyle(boolean forced) {
        return new S3Bucket(name, prefix, endpoint, region, credentials, caBundle, profile, Optional.of(forced));
    }

    public S3Bucket withCaBundle(String certificates) {
        return new S3Bucket(name, prefix, endpoint, region, credentials, Optional.of(certificates), profile, pathStyle);
    }

    /** The prefix as a folder, without leading and repeated slashes, which servers treat differently. */
    String folder() {
        return literalFolder().replaceAll("/+", "/").replaceFirst("^/", "");
    }

    /** The prefix as a folder, with all its slashes. */
    String literalFolder() {
        return prefix.isEmpty() || prefix.endsWith("/") ? prefix : prefix + "/";
    }

    @Override
    public String toString() {
        return "s3://" + name + (prefix.isEmpty() ? "" : "/" + prefix);
    }
}
