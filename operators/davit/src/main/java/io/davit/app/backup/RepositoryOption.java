package io.davit.app.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.davit.apiserver.files.TextFiles;
import io.davit.app.cli.CommandException;
import io.davit.app.up.flags.BackupFlags;
import io.davit.backup.recovery.LocationAccess;
import io.davit.crds.backup.BackupLocation;
import io.davit.repository.Repository;
import io.davit.repository.blobstore.BlobStore;
import io.davit.repository.blobstore.FileBlobStore;
import io.davit.repository.blobstore.ReadOnlyBlobStore;
import io.davit.repository.crypto.KeyEncryptionKey;
import io.davit.repository.error.RepositoryException;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that select a backup repository and its encryption key. */
public final class RepositoryOption {

    @Option(
            names = "--location",
            paramLabel = "PLACE",
            description = "The backup location: a directory, s3://BUCKET/PREFIX, azure://ACCOUNT/CONTAINER/PREFIX or "
                    + "gs://BUCKET/PREFIX (default: .davit/backups/own, as in davit up).")
    private @Nullable String location;

    @Mixin
    private ObjectStoreOptions objectStoreOptions = new ObjectStoreOptions();

    @Option(
            names = "--key-file",
            paramLabel = "FILE",
            description = "The encryption key: 32 bytes, raw or base64-encoded (default: .davit/backup.key).")
    private @Nullable Path keyFile;

    @Option(names = "--password-file", paramLabel = "FILE", description = "The encryption password, instead of a key.")
    private @Nullable Path passwordFile;

    @Option(
            names = "--kms-endpoint",
            paramLabel = "SOCKET",
            description = "The socket of a KMS v2 plugin, such as unix:///run/kms.sock, instead of a key.")
    private @Nullable String kmsEndpoint;

    public Repository open() {
        return open(resolveKey(), openBlobStore());
    }

    Repository openReadOnly() {
        return open(resolveKey(), new ReadOnlyBlobStore(openBlobStore(), "a recovery only reads the location"));
    }

    private Repository open(KeyEncryptionKey key, BlobStore blobStore) {
        try {
            return Repository.openExisting(blobStore, key, InstantSource.system());
        } catch (RepositoryException e) {
            if (!isS3() || !(e.isDataLoss() || e.reason() == RepositoryException.Reason.WrongKey)) {
                throw e;
            }
            String advice = objectStoreOptions
                    .asOf()
                    .map(time ->
                            ". That is its state at %s. Try another time, with the key of that time. This needs versioning, and versions that have not expired"
                                    .formatted(time))
                    .orElse(
                            ". If its files were deleted or overwritten, and the bucket has versioning, add --as-of with an earlier time");
            throw new RepositoryException(e.reason(), e.getMessage() + advice, e);
        }
    }

    private boolean isS3() {
        return location != null && location.startsWith("s3://");
    }

    /** Returns whether a pod can use the location, which it cannot if it needs a directory or a socket of this machine. */
    boolean isRemote() {
        return location != null && location.contains("://") && kmsEndpoint == null;
    }

    /**
     * Describes a {@linkplain #isRemote remote} location for the operator.
     *
     * @param withCredentials false if the operator uses its own identity
     */
    LocationAccess toLocationAccess(String secretName, boolean withCredentials) {
        Map<String, String> data = new TreeMap<>();
        BiConsumer<String, String> secret =
                (key, value) -> data.put(key, Base64.getEncoder().encodeToString(value.getBytes(UTF_8)));
        if (passwordFile != null) {
            secret.accept(
                    "password",
                    TextFiles.read("the password file", passwordFile).strip());
        } else {
            data.put(
                    "key",
                    Base64.getEncoder()
                            .encodeToString(readKeyBytes(keyFile == null ? BackupFlags.DEFAULT_KEY_FILE : keyFile)));
        }
        String url = Objects.requireNonNull(location);
        if (withCredentials) {
            objectStoreOptions.credentials(url).forEach(secret);
        }
        LocalObjectReference reference = new LocalObjectReference(secretName);
        return new LocationAccess(
                objectStoreOptions.toReadOnlySpec(
                        url, new BackupLocation.Encryption(reference, null, null), withCredentials ? reference : null),
                data);
    }

    KeyEncryptionKey resolveKey() {
        if (kmsEndpoint == null) {
            return passwordFile != null
                    ? readPasswordKey(passwordFile)
                    : readKey(keyFile == null ? BackupFlags.DEFAULT_KEY_FILE : keyFile);
        }
        if (keyFile != null || passwordFile != null) {
            throw new CommandException("--kms-endpoint replaces the key: omit --key-file and --password-file");
        }
        return KeyEncryptionKey.ofKms(Path.of(kmsEndpoint.replaceFirst("^unix://", "")));
    }

    private BlobStore openBlobStore() {
        if (objectStoreOptions.asOf().isPresent() && !isS3()) {
            throw new CommandException("--as-of applies only to S3");
        }
        if (location != null && location.contains("://")) {
            return objectStoreOptions.open(location);
        }
        Path directory = location == null ? BackupFlags.DEFAULT_LOCATION : Path.of(location);
        if (!Files.isDirectory(directory)) {
            throw new CommandException(directory + " is not a directory: specify the backup location with --location");
        }
        return new FileBlobStore(directory);
    }

    static KeyEncryptionKey readPasswordKey(Path file) {
        try {
            return KeyEncryptionKey.ofPassword(
                    TextFiles.read("the password file", file).strip());
        } catch (IllegalArgumentException e) {
            throw new CommandException(file + ": " + e.getMessage(), e);
        }
    }

    static KeyEncryptionKey readKey(Path file) {
        return KeyEncryptionKey.of(readKeyBytes(file));
    }

    private static byte[] readKeyBytes(Path file) {
        try {
            byte[] bytes = Files.readAllBytes(file);
            return bytes.length == KeyEncryptionKey.KEY_LENGTH_BYTES ? bytes : readBase64Key(file);
        } catch (IOException e) {
            throw new CommandException("cannot read the key in " + file + ": specify the key file with --key-file", e);
        }
    }

    private static byte[] readBase64Key(Path file) {
        try {
            byte[] key = Base64.getMimeDecoder()
                    .decode(TextFiles.read("the key file", file).strip());
            if (key.length == KeyEncryptionKey.KEY_LENGTH_BYTES) {
                return key;
            }
        } catch (IllegalArgumentException e) {
            // reported below
        }
        throw new CommandException(
                file + " must contain a key of " + KeyEncryptionKey.KEY_LENGTH_BYTES + " bytes, raw or base64-encoded");
    }
}
