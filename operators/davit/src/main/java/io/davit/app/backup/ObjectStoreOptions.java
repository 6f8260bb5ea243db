package io.davit.app.backup;

import io.davit.apiserver.files.TextFiles;
import io.davit.app.cli.CommandException;
import io.davit.crds.backup.BackupLocation;
import io.davit.repository.blobstore.AwsSettings;
import io.davit.repository.blobstore.AzureBlobStore;
import io.davit.repository.blobstore.AzureContainer;
import io.davit.repository.blobstore.AzureCredentials;
import io.davit.repository.blobstore.BlobStore;
import io.davit.repository.blobstore.GcsBlobStore;
import io.davit.repository.blobstore.GcsBucket;
import io.davit.repository.blobstore.GcsCredentials;
import io.davit.repository.blobstore.S3BlobStore;
import io.davit.repository.blobstore.S3Bucket;
import io.davit.repository.blobstore.S3UploadOptions;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that connect to S3, Azure Blob Storage or Google Cloud Storage. */
final class ObjectStoreOptions {

    @Option(
            names = "--endpoint",
            paramLabel = "URL",
            description = "The URL of the storage service (default: that of Amazon, Azure or Google).")
    private @Nullable URI endpoint;

    @Option(
            names = "--region",
            paramLabel = "REGION",
            description =
                    "The bucket's region (default: AWS_REGION, AWS_DEFAULT_REGION, the profile's region, us-east-1).")
    private @Nullable String region;

    @Option(
            names = "--profile",
            paramLabel = "NAME",
            description = "The AWS profile, which may use SSO (default: AWS_PROFILE).")
    private @Nullable String profile;

    @Option(
            names = "--ca-bundle",
            paramLabel = "FILE",
            description =
                    "The PEM-encoded CA certificates of the server (default for S3: AWS_CA_BUNDLE, the profile's ca_bundle).")
    private @Nullable Path caBundle;

    @Option(
            names = "--force-path-style",
            description = "Uses path-style instead of virtual-hosted addressing (default with --endpoint; disable with "
                    + "--force-path-style=false).")
    private @Nullable Boolean pathStyle;

    @Option(
            names = "--sse",
            paramLabel = "TYPE",
            description = "The server-side encryption of what is written to S3: AES256, aws:kms or aws:kms:dsse.")
    private @Nullable String serverSideEncryption;

    @Option(names = "--sse-kms-key-id", paramLabel = "KEY", description = "The KMS key for --sse aws:kms.")
    private @Nullable String kmsKeyId;

    @Option(
            names = "--as-of",
            paramLabel = "TIME",
            description = "Reads an S3 bucket with versioning as it was at this time, such as 2026-03-01T12:00:00Z.")
    private @Nullable String asOf;

    /** Returns the time at which the location is read; empty for its current content. */
    Optional<Instant> asOf() {
        try {
            return Optional.ofNullable(asOf)
                    .map(text -> OffsetDateTime.parse(text).toInstant());
        } catch (DateTimeParseException e) {
            throw new CommandException(
                    "--as-of must be a time with its zone, such as 2026-03-01T12:00:00Z, not '%s'".formatted(asOf), e);
        }
    }

    /** Opens a location of the form {@code SCHEME://PATH}. */
    BlobStore open(String location) {
        // Messages quote the location, so it must not carry a SAS token.
        if (!location.startsWith("s3://") && location.contains("?")) {
            throw new CommandException("--location must not contain a query: set AZURE_STORAGE_SAS_TOKEN instead");
        }
        if (endpoint != null && (endpoint.getHost() == null || endpoint.getQuery() != null)) {
            throw new CommandException("--endpoint must be a URL such as https://s3.example.com");
        }
        String[] url = location.split("://", 2);
        try {
            return switch (url[0]) {
                case "s3" -> openS3(splitPath(url[1], 1, "bucket: use s3://BUCKET/PREFIX"));
                case "azure" -> openAzure(splitPath(url[1], 2, "container: use azure://ACCOUNT/CONTAINER/PREFIX"));
                case "gs" -> openGcs(splitPath(url[1], 1, "bucket: use gs://BUCKET/PREFIX"));
                default ->
                    throw new CommandException(
                            "--location must be a directory, or begin with s3://, azure:// or gs://");
            };
        } catch (IllegalArgumentException e) {
            throw new CommandException("cannot open " + location + ": " + e.getMessage(), e);
        }
    }

    /** Returns the spec of a location that {@link #open} has accepted. */
    BackupLocation.Spec toReadOnlySpec(
            String location, BackupLocation.Encryption encryption, @Nullable LocalObjectReference credentials) {
        String[] url = location.split("://", 2);
        String[] path = splitPath(url[1], url[0].equals("azure") ? 2 : 1, "bucket");
        String server = endpoint == null ? null : endpoint.toString();
        String certificates = caCertificates().orElse(null);
        return switch (url[0]) {
            case "s3" -> {
                S3Bucket bucket = s3Bucket(path);
                yield new BackupLocation.Spec(
                        null,
                        new BackupLocation.S3(
                                path[0],
                                path[1],
                                server,
                                bucket.region(),
                                credentials,
                                bucket.caBundle().orElse(null),
                                pathStyle,
                                null,
                                null,
                                null,
                                asOf().orElse(null)),
                        null,
                        encryption,
                        true);
            }
            case "azure" ->
                new BackupLocation.Spec(
                        null,
                        null,
                        null,
                        encryption,
                        true,
                        new BackupLocation.Azure(path[0], path[1], path[2], server, credentials, certificates),
                        null);
            default ->
                new BackupLocation.Spec(
                        null,
                        null,
                        null,
                        encryption,
                        true,
                        null,
                        new BackupLocation.Gcs(path[0], path[1], server, credentials, certificates));
        };
    }

    /** Returns the credentials of this process, as a BackupLocation's Secret holds them. */
    Map<String, String> credentials(String location) {
        String[] url = location.split("://", 2);
        return switch (url[0]) {
            case "s3" -> CredentialExport.of(S3BlobStore.resolveCredentials(s3Bucket(splitPath(url[1], 1, "bucket"))));
            case "azure" ->
                CredentialExport.of(
                        AzureCredentials.fromEnvironment(System.getenv()).orElseGet(AzureCredentials.AzureCli::new));
            default -> CredentialExport.of(GcsCredentials.fromEnvironment(System.getenv()));
        };
    }

    /** Splits a path into the required names and the prefix, which may be empty. */
    private static String[] splitPath(String path, int required, String missing) {
        String[] segments = path.split("/", required + 1);
        if (segments.length < required || segments[required - 1].isEmpty()) {
            throw new CommandException("--location has no " + missing);
        }
        return segments.length > required ? segments : (path + "/").split("/", required + 1);
    }

    private BlobStore openS3(String[] path) {
        Instant time = asOf().orElse(null);
        if (time == null) {
            return new S3BlobStore(s3Bucket(path), new S3UploadOptions(null, serverSideEncryption, kmsKeyId));
        }
        if (time.isAfter(Instant.now())) {
            throw new CommandException("--as-of must be in the past, but %s is not".formatted(time));
        }
        return S3BlobStore.asOf(s3Bucket(path), time);
    }

    private S3Bucket s3Bucket(String[] path) {
        AwsSettings settings = AwsSettings.of(profile);
        return new S3Bucket(
                path[0],
                path[1],
                Optional.ofNullable(endpoint),
                region == null ? settings.region() : region,
                Optional.empty(),
                caCertificates().or(() -> settings.caBundle().map(ObjectStoreOptions::readCaBundle)),
                Optional.ofNullable(profile),
                Optional.ofNullable(pathStyle));
    }

    private BlobStore openAzure(String[] path) {
        rejectS3Options();
        return new AzureBlobStore(new AzureContainer(
                path[0],
                path[1],
                path[2],
                Optional.ofNullable(endpoint),
                AzureCredentials.fromEnvironment(System.getenv()).orElseGet(AzureCredentials.AzureCli::new),
                caCertificates()));
    }

    private BlobStore openGcs(String[] path) {
        rejectS3Options();
        return new GcsBlobStore(new GcsBucket(
                path[0],
                path[1],
                Optional.ofNullable(endpoint),
                GcsCredentials.fromEnvironment(System.getenv()),
                caCertificates()));
    }

    private void rejectS3Options() {
        if (region != null
                || profile != null
                || pathStyle != null
                || serverSideEncryption != null
                || kmsKeyId != null) {
            throw new CommandException(
                    "--region, --profile, --force-path-style, --sse and --sse-kms-key-id apply only to S3");
        }
    }

    private Optional<String> caCertificates() {
        return Optional.ofNullable(caBundle).map(ObjectStoreOptions::readCaBundle);
    }

    private static String readCaBundle(Path certificates) {
        return TextFiles.read("the CA bundle", certificates);
    }
}
