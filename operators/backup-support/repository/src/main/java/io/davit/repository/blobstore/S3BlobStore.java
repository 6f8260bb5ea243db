package io.davit.repository.blobstore;

import io.davit.model.proxy.EnvironmentProxy;
import io.davit.pki.Authorities;
import io.davit.pki.ClientTls;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProviderChain;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * A blob store in an S3 bucket. The server should support conditional writes, as Amazon S3 does. Otherwise, two writers
 * that create the same object simultaneously may both succeed; that can only affect a run that is abandoned just as it
 * commits, or a repository that two processes initialize at once.
 */
public final class S3BlobStore implements BlobStore {

    private static final int HTTP_MOVED_PERMANENTLY = 301;
    private static final int HTTP_NOT_FOUND = 404;
    private static final int HTTP_CONFLICT = 409;
    private static final int HTTP_PRECONDITION_FAILED = 412;
    private static final int HTTP_RANGE_NOT_SATISFIABLE = 416;
    private static final int HTTP_NOT_IMPLEMENTED = 501;

    /** A body up to this size is sent at once, and is cheap to send again as a test of conditional writes. */
    private static final int SMALL_BODY_BYTES = 64 << 10;

    private final S3Bucket bucket;
    private final S3UploadOptions uploadOptions;
    private final int maxAttempts;
    private final S3Client client;

    /** Null unless the store is read as it was at an earlier time. */
    private final @Nullable S3Versions versions;

    private volatile @Nullable String cachedFolder;
    private volatile ConditionalWriteSupport conditionalWriteSupport = ConditionalWriteSupport.UNKNOWN;

    /** How the server handles conditional writes ({@code If-None-Match}). */
    private enum ConditionalWriteSupport {
        UNKNOWN,
        SUPPORTED,
        UNSUPPORTED
    }

    public S3BlobStore(S3Bucket bucket) {
        this(bucket, S3UploadOptions.DEFAULT);
    }

    public S3BlobStore(S3Bucket bucket, S3UploadOptions uploadOptions) {
        this(bucket, uploadOptions, RequestLimits.MAX_ATTEMPTS, null);
    }

    /**
     * @param attempts the maximum number of attempts per request, with backoff between them
     */
    S3BlobStore(S3Bucket bucket, int attempts) {
        this(bucket, S3UploadOptions.DEFAULT, attempts, null);
    }

    private S3BlobStore(S3Bucket bucket, S3UploadOptions uploadOptions, int maxAttempts, @Nullable Instant asOf) {
        this.bucket = bucket;
        this.uploadOptions = uploadOptions;
        this.maxAttempts = maxAttempts;
        this.client = buildClient(bucket, maxAttempts);
        this.versions = asOf == null ? null : new S3Versions(client, bucket.name(), asOf);
    }

    /** Returns a read-only view of a versioned bucket as it was at a time, by the server's clock. */
    public static BlobStore asOf(S3Bucket bucket, Instant time) {
        return new ReadOnlyBlobStore(
                new S3BlobStore(bucket, S3UploadOptions.DEFAULT, RequestLimits.MAX_ATTEMPTS, time),
                "%s is read as it was at %s, so it cannot be changed".formatted(bucket, time));
    }

    @Override
    public boolean create(String name, byte[] content) {
        return create(name, BlobContent.of(content));
    }

    @Override
    public boolean create(String name, BlobContent content) {
        return execute("write", name, () -> {
            if (conditionalWriteSupport != ConditionalWriteSupport.SUPPORTED && exists(name)) {
                return content.matchesStoredBlob(this, name);
            }
            boolean large = content.size() > SMALL_BODY_BYTES;
            try {
                if (!putIfAbsent(name, content)) {
                    return content.matchesStoredBlob(this, name);
                }
            } catch (SdkClientException e) {
                // A server may reject the precondition and close the connection while the body is still being sent.
                if (large && exists(name)) {
                    return content.matchesStoredBlob(this, name);
                }
                throw e;
            }
            if (conditionalWriteSupport == ConditionalWriteSupport.UNKNOWN && !large) {
                conditionalWriteSupport = putIfAbsent(name, content)
                        ? ConditionalWriteSupport.UNSUPPORTED
                        : ConditionalWriteSupport.SUPPORTED;
            }
            return true;
        });
    }

    @Override
    public byte[] readAllBytes(String name) {
        return execute(
                "read",
                name,
                () -> client.getObjectAsBytes(getRequest(name).build()).asByteArrayUnsafe());
    }

    @Override
    public byte[] read(String name, long from, int length) {
        return getRange(name, from, length, get -> client.getObjectAsBytes(get).asByteArrayUnsafe(), new byte[0]);
    }

    @Override
    public InputStream open(String name, long from, int length) {
        return new RangeInputStream(
                this,
                name,
                from,
                length,
                getRange(name, from, length, client::getObject, InputStream.nullInputStream()));
    }

    private <T> T getRange(String name, long from, int length, Function<GetObjectRequest, T> send, T empty) {
        return execute("read", name, () -> {
            try {
                return send.apply(getRequest(name)
                        .range("bytes=" + from + "-" + (from + length - 1))
                        .build());
            } catch (S3Exception e) {
                if (e.statusCode() == HTTP_RANGE_NOT_SATISFIABLE) {
                    return empty;
                }
                throw e;
            }
        });
    }

    private GetObjectRequest.Builder getRequest(String name) {
        GetObjectRequest.Builder request =
                GetObjectRequest.builder().bucket(bucket.name()).key(objectKey(name));
        return versions == null
                ? request
                : request.versionId(versions.find(objectKey(name))
                        .orElseThrow(() -> new ObjectStoreErrors(toString(), "read", name).missingFile())
                        .id());
    }

    @Override
    public List<BlobInfo> list(String prefix) {
        int prefixLength = execute("list", prefix, this::resolveFolder).length();
        if (versions instanceof S3Versions past) {
            return execute("list the versions of", prefix, () -> past.list(objectKey(prefix))).values().stream()
                    .map(file -> new BlobInfo(file.key().substring(prefixLength), file.size()))
                    .toList();
        }
        return execute(
                "list",
                prefix,
                () -> client
                        .listObjectsV2Paginator(
                                list -> list.bucket(bucket.name()).prefix(objectKey(prefix)))
                        .contents()
                        .stream()
                        .map(file -> new BlobInfo(file.key().substring(prefixLength), file.size()))
                        .toList());
    }

    @Override
    public void delete(String name) {
        execute(
                "delete",
                name,
                () -> client.deleteObject(delete -> delete.bucket(bucket.name()).key(objectKey(name))));
    }

    @Override
    public Protection protection(String name) {
        return execute("inspect", name, () -> new S3Locks(client, bucket.name()).read(objectKey(name)));
    }

    @Override
    public int concurrency() {
        return RequestLimits.CONCURRENCY;
    }

    @Override
    public void close() {
        client.close();
    }

    @Override
    public String toString() {
        return bucket.toString();
    }

    private String objectKey(String name) {
        return resolveFolder() + name;
    }

    /** Returns the folder to use. A repository that already exists under a prefix such as {@code /west} stays there. */
    private String resolveFolder() {
        String cached = cachedFolder;
        if (cached == null) {
            String literal = bucket.unnormalizedFolder();
            cached = !literal.equals(bucket.folder()) && hasRepository(literal) ? literal : bucket.folder();
            cachedFolder = cached;
        }
        return cached;
    }

    private boolean hasRepository(String prefix) {
        try {
            if (versions != null) {
                return versions.list(prefix + RepositoryPrefixes.KEYS_PREFIX).keySet().stream()
                        .anyMatch(key -> key.startsWith(prefix));
            }
            return client
                    .listObjectsV2(list -> list.bucket(bucket.name()).prefix(prefix + RepositoryPrefixes.KEYS_PREFIX))
                    .contents()
                    .stream()
                    .anyMatch(file -> file.key().startsWith(prefix));
        } catch (S3Exception e) {
            // Some servers reject such names, and a policy may allow only the other prefix.
            if (e.statusCode() == 400 || e.statusCode() == 403) {
                return false;
            }
            throw e;
        }
    }

    /**
     * @return false if the object exists
     */
    private boolean putIfAbsent(String name, BlobContent content) {
        return putIfAbsent(name, content, maxAttempts);
    }

    private boolean putIfAbsent(String name, BlobContent content, int remainingAttempts) {
        try {
            client.putObject(
                    put -> {
                        // Buckets with Object Lock require a checksum.
                        put.bucket(bucket.name())
                                .key(objectKey(name))
                                .contentMD5(Base64.getEncoder().encodeToString(content.md5()));
                        put.storageClass(uploadOptions.storageClass())
                                .serverSideEncryption(uploadOptions.serverSideEncryption())
                                .ssekmsKeyId(uploadOptions.kmsKeyId());
                        if (conditionalWriteSupport != ConditionalWriteSupport.UNSUPPORTED) {
                            put.ifNoneMatch("*");
                        }
                    },
                    RequestBody.fromContentProvider(content::open, content.size(), "application/octet-stream"));
            return true;
        } catch (S3Exception e) {
            if (e.statusCode() == HTTP_NOT_IMPLEMENTED
                    && conditionalWriteSupport != ConditionalWriteSupport.UNSUPPORTED) {
                conditionalWriteSupport = ConditionalWriteSupport.UNSUPPORTED;
                return putIfAbsent(name, content, remainingAttempts);
            }
            if (e.statusCode() == HTTP_PRECONDITION_FAILED) {
                return false;
            }
            // A concurrent request is creating or deleting the object.
            if (e.statusCode() == HTTP_CONFLICT && remainingAttempts > 1) {
                return putIfAbsent(name, content, remainingAttempts - 1);
            }
            throw e;
        }
    }

    private boolean exists(String name) {
        return list(name).stream().anyMatch(file -> file.name().equals(name));
    }

    private <T> T execute(String verb, String name, Supplier<T> request) {
        try {
            return request.get();
        } catch (SdkException e) {
            throw translateException(verb, name, e);
        }
    }

    private RepositoryException translateException(String verb, String name, SdkException cause) {
        ObjectStoreErrors errors = new ObjectStoreErrors(toString(), verb, name);
        if (!(cause instanceof S3Exception response)) {
            String message = String.valueOf(cause.getMessage());
            return message.contains("credentials")
                    ? errors.newException(
                            Reason.Denied,
                            "no credentials found",
                            "set spec.s3.secretRef in the BackupLocation, or configure them as for the AWS CLI ("
                                    + message + ")")
                    : errors.unreachable(message);
        }
        String code = response.awsErrorDetails() == null
                ? null
                : response.awsErrorDetails().errorCode();
        return switch (response.statusCode()) {
            case HTTP_NOT_FOUND ->
                "NoSuchBucket".equals(code)
                        ? ObjectStoreErrors.missingBucket("bucket " + bucket.name())
                        : errors.missingFile();
            case HTTP_MOVED_PERMANENTLY ->
                errors.newException(
                        Reason.Denied,
                        "the server responded with 301 " + code,
                        "the bucket is not in the region " + bucket.region());
            default -> errors.fromResponse(response.statusCode(), code);
        };
    }

    private static S3Client buildClient(S3Bucket bucket, int attempts) {
        S3ClientBuilder builder = S3Client.builder()
                .region(Region.of(bucket.region()))
                .credentialsProvider(credentialsProvider(bucket))
                // Use only features that S3-compatible servers support. All content is authenticated anyway.
                .serviceConfiguration(s3Config -> s3Config.chunkedEncodingEnabled(false))
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .overrideConfiguration(overrides -> overrides
                        .defaultProfileName(bucket.profile().orElse(null))
                        .retryStrategy(AwsRetryStrategy.standardRetryStrategy().toBuilder()
                                .maxAttempts(attempts)
                                .build()))
                .httpClient(
                        EnvironmentProxy.SYSTEM.hasHttpsProxy()
                                ? createProxyAwareHttpClient(bucket)
                                : httpClientBuilder(bucket).build());
        bucket.endpoint().ifPresent(builder::endpointOverride);
        builder.forcePathStyle(bucket.pathStyle().orElse(bucket.endpoint().isPresent()));
        return builder.build();
    }

    /** Returns the credentials with which this process accesses the bucket. */
    public static S3Bucket.Credentials resolveCredentials(S3Bucket bucket) {
        AwsCredentials found = credentialsProvider(bucket).resolveCredentials();
        return new S3Bucket.Credentials(
                found.accessKeyId(),
                found.secretAccessKey(),
                found instanceof AwsSessionCredentials session
                        ? Optional.of(session.sessionToken())
                        : Optional.empty());
    }

    private static AwsCredentialsProvider credentialsProvider(S3Bucket bucket) {
        return bucket.credentials()
                .<AwsCredentialsProvider>map(each -> StaticCredentialsProvider.create(
                        each.sessionToken().isPresent()
                                ? AwsSessionCredentials.create(
                                        each.accessKeyId(),
                                        each.secretAccessKey(),
                                        each.sessionToken().get())
                                : AwsBasicCredentials.create(each.accessKeyId(), each.secretAccessKey())))
                // The chain reports every failure of the profile as an SdkException.
                .or(() -> bucket.profile()
                        .map(name -> AwsCredentialsProviderChain.of(ProfileCredentialsProvider.create(name))))
                .orElseGet(() -> DefaultCredentialsProvider.builder().build());
    }

    private static UrlConnectionHttpClient.Builder httpClientBuilder(S3Bucket bucket) {
        UrlConnectionHttpClient.Builder http =
                UrlConnectionHttpClient.builder().socketTimeout(RequestLimits.READ_TIMEOUT);
        bucket.caBundle().ifPresent(certificates -> {
            TrustManager[] trusted = {Authorities.trusting(CaBundles.parseCertificates(certificates))};
            http.tlsTrustManagersProvider(() -> trusted);
        });
        return http;
    }

    /** The SDK's own proxy support ignores {@code HTTPS_PROXY}, and the domains and CIDRs in {@code NO_PROXY}. */
    private static SdkHttpClient createProxyAwareHttpClient(S3Bucket bucket) {
        Optional<SSLSocketFactory> tls = bucket.caBundle()
                .map(bundle -> ClientTls.trusting(CaBundles.parseCertificates(bundle), null)
                        .getSocketFactory());
        return UrlConnectionHttpClient.create(uri -> {
            try {
                HttpURLConnection connection = EnvironmentProxy.SYSTEM.open(uri.toURL());
                connection.setConnectTimeout((int) RequestLimits.CONNECT_TIMEOUT.toMillis());
                connection.setReadTimeout((int) RequestLimits.READ_TIMEOUT.toMillis());
                if (connection instanceof HttpsURLConnection https) {
                    tls.ifPresent(https::setSSLSocketFactory);
                }
                return connection;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }
}
