package io.davit.locations.location;

import io.davit.crds.backup.BackupLocation;
import io.davit.locations.BackupException;
import io.davit.operator.Resources;
import io.davit.operator.Waiting;
import io.davit.repository.blobstore.AwsSettings;
import io.davit.repository.blobstore.AzureBlobStore;
import io.davit.repository.blobstore.AzureContainer;
import io.davit.repository.blobstore.AzureCredentials;
import io.davit.repository.blobstore.BlobStore;
import io.davit.repository.blobstore.GcsBlobStore;
import io.davit.repository.blobstore.GcsBucket;
import io.davit.repository.blobstore.GcsCredentials;
import io.davit.repository.blobstore.RepositoryPrefixes;
import io.davit.repository.blobstore.S3BlobStore;
import io.davit.repository.blobstore.S3Bucket;
import io.davit.repository.blobstore.S3UploadOptions;
import io.davit.repository.error.RepositoryException;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.Secret;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Opens the object store of a BackupLocation. A location with a Secret never uses the operator's own identity, which
 * the admission policy reserves for cluster administrators.
 */
final class ObjectStores {

    private final Function<LocalObjectReference, Secret> secretReader;
    private final Map<String, String> environment;

    /**
     * @param secretReader reads a Secret in the location's namespace
     * @param environment the operator's environment variables
     */
    ObjectStores(Function<LocalObjectReference, Secret> secretReader, Map<String, String> environment) {
        this.secretReader = secretReader;
        this.environment = environment;
    }

    /** Returns empty if the location is not in an object store. */
    Optional<BlobStore> open(BackupLocation.Spec spec) {
        try {
            return Optional.ofNullable(spec.s3())
                    .map(this::openS3)
                    .or(() -> Optional.ofNullable(spec.azure()).map(this::openAzure))
                    .or(() -> Optional.ofNullable(spec.gcs()).map(this::openGcs));
        } catch (IllegalArgumentException e) {
            throw new BackupException("InvalidLocation", String.valueOf(e.getMessage()));
        }
    }

    private BlobStore openS3(BackupLocation.S3 settings) {
        Optional<S3Bucket.Credentials> credentials = Optional.ofNullable(settings.secretRef())
                .map(secretReader)
                .map(secret -> new S3Bucket.Credentials(
                        Resources.text(secret, "accessKeyId"),
                        Resources.text(secret, "secretAccessKey"),
                        optionalValue(secret, "sessionToken")));
        AwsSettings defaults = AwsSettings.ofEnvironment(environment);
        S3Bucket bucket = new S3Bucket(
                settings.bucket(),
                Objects.requireNonNullElse(settings.prefix(), ""),
                parseEndpoint("s3", settings.endpoint(), "https://s3.example.com"),
                Objects.requireNonNullElseGet(settings.region(), defaults::region),
                credentials,
                Optional.ofNullable(settings.caBundle())
                        .or(() -> defaults.caBundle().map(ObjectStores::readCaBundle)),
                Optional.empty(),
                Optional.ofNullable(settings.forcePathStyle()));
        S3UploadOptions upload =
                new S3UploadOptions(settings.storageClass(), settings.serverSideEncryption(), settings.kmsKeyId());
        // Earlier releases ignored the environment, so their locations in us-east-1 need not name a region.
        S3Bucket fallback = bucket.withRegion(S3Bucket.DEFAULT_REGION);
        boolean useFallback = settings.region() == null
                && !bucket.equals(fallback)
                && isAccessDenied(bucket)
                && !isAccessDenied(fallback);
        S3Bucket chosen = useFallback ? fallback : bucket;
        return settings.asOf() == null ? new S3BlobStore(chosen, upload) : S3BlobStore.asOf(chosen, settings.asOf());
    }

    private static boolean isAccessDenied(S3Bucket bucket) {
        try (BlobStore store = new S3BlobStore(bucket)) {
            store.list(RepositoryPrefixes.KEYS_PREFIX);
            return false;
        } catch (RepositoryException e) {
            if (e.reason() != RepositoryException.Reason.Denied) {
                throw e;
            }
            return true;
        }
    }

    private static String readCaBundle(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot read the operator's AWS_CA_BUNDLE " + file, e);
        }
    }

    private BlobStore openAzure(BackupLocation.Azure settings) {
        return new AzureBlobStore(new AzureContainer(
                settings.account(),
                settings.container(),
                Objects.requireNonNullElse(settings.prefix(), ""),
                parseEndpoint("azure", settings.endpoint(), "https://example.blob.core.windows.net"),
                settings.secretRef() == null
                        ? ambientAzureCredentials()
                        : azureCredentials(secretReader.apply(settings.secretRef())),
                Optional.ofNullable(settings.caBundle())));
    }

    private AzureCredentials ambientAzureCredentials() {
        return AzureCredentials.fromEnvironment(environment)
                .orElseThrow(() -> new BackupException(
                        "Denied",
                        "no credentials found; set spec.azure.secretRef in the BackupLocation, or enable workload"
                                + " identity with the pod label azure.workload.identity/use"));
    }

    private AzureCredentials azureCredentials(Secret secret) {
        return optionalValue(secret, "accountKey")
                .<AzureCredentials>map(AzureCredentials.AccountKey::new)
                .or(() -> optionalValue(secret, "sasToken").map(AzureCredentials.SasToken::new))
                .or(() -> optionalValue(secret, "clientSecret")
                        .map(value -> new AzureCredentials.ClientSecret(
                                AzureCredentials.Principal.of(
                                        Resources.text(secret, "tenantId").strip(),
                                        Resources.text(secret, "clientId").strip(),
                                        environment),
                                value)))
                .orElseThrow(() -> new Waiting(
                        "MissingKey",
                        "Secret %s has none of the keys accountKey, sasToken and clientSecret"
                                .formatted(Resources.name(secret))));
    }

    private BlobStore openGcs(BackupLocation.Gcs settings) {
        return new GcsBlobStore(new GcsBucket(
                settings.bucket(),
                Objects.requireNonNullElse(settings.prefix(), ""),
                parseEndpoint("gcs", settings.endpoint(), "https://storage.googleapis.com"),
                settings.secretRef() == null
                        ? GcsCredentials.fromEnvironment(environment)
                        : new GcsCredentials.ServiceAccountKey(
                                Resources.text(secretReader.apply(settings.secretRef()), "serviceAccountKey")),
                Optional.ofNullable(settings.caBundle())));
    }

    private static Optional<String> optionalValue(Secret secret, String key) {
        return secret.getData() != null && secret.getData().containsKey(key)
                ? Optional.of(Resources.text(secret, key).strip())
                : Optional.empty();
    }

    private static Optional<URI> parseEndpoint(String store, @Nullable String endpoint, String example) {
        if (endpoint == null) {
            return Optional.empty();
        }
        try {
            URI uri = new URI(endpoint);
            if (uri.getHost() != null
                    && uri.getUserInfo() == null
                    && uri.getQuery() == null
                    && ("https".equals(uri.getScheme()) || "http".equals(uri.getScheme()))) {
                return Optional.of(uri);
            }
        } catch (URISyntaxException e) {
            // reported below
        }
        throw new BackupException("InvalidUrl", "spec.%s.endpoint must be a URL such as %s".formatted(store, example));
    }
}
