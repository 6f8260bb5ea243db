package io.davit.app.backup;

import io.davit.apiserver.files.TextFiles;
import io.davit.app.cli.CommandException;
import io.davit.app.up.flags.BackupFlags;
import io.davit.repository.Repository;
import io.davit.repository.blobstore.AwsSettings;
import io.davit.repository.blobstore.BlobStore;
import io.davit.repository.blobstore.FileBlobStore;
import io.davit.repository.blobstore.S3BlobStore;
import io.davit.repository.blobstore.S3Bucket;
import io.davit.repository.crypto.KeyEncryptionKey;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Base64;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that select a backup repository and its encryption key. */
public final class RepositoryOption {

    private static final String S3 = "s3://";

    @Option(
            names = "--location",
            paramLabel = "PLACE",
            description =
                    "The backup location: a directory, or s3://BUCKET/PREFIX with the AWS CLI's credentials (default: "
                            + ".davit/backups/own, as in davit up).")
    private @Nullable String location;

    @Option(
            names = "--endpoint",
            paramLabel = "URL",
            description = "The URL of an S3-compatible server (default: Amazon S3).")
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
                    "The PEM-encoded CA certificates of the S3 server (default: AWS_CA_BUNDLE, the profile's ca_bundle).")
    private @Nullable Path caBundle;

    @Option(
            names = "--force-path-style",
            description = "Uses path-style instead of virtual-hosted addressing (default with --endpoint; disable with "
                    + "--force-path-style=false).")
    private @Nullable Boolean pathStyle;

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
    private @Nullable String kms;

    public Repository open() {
        KeyEncryptionKey key = key();
        return Repository.openExisting(place(), key, InstantSource.system());
    }

    private KeyEncryptionKey key() {
        if (kms == null) {
            return passwordFile != null
                    ? password(passwordFile)
                    : key(keyFile == null ? BackupFlags.USUAL_KEY : keyFile);
        }
        if (keyFile != null || passwordFile != null) {
            throw new CommandException("--kms-endpoint replaces the key: omit --key-file and --password-file");
        }
        return KeyEncryptionKey.ofKms(Path.of(kms.replaceFirst("^unix://", "")));
    }

    private BlobStore place() {
        if (location == null || !location.startsWith(S3)) {
            Path directory = location == null ? BackupFlags.USUAL_PLACE : Path.of(location);
            if (!Files.isDirectory(directory)) {
                throw new CommandException(
                        directory + " is not a directory: specify the backup location with --location");
            }
            return new FileBlobStore(directory);
        }
        String[] parts = location.substring(S3.length()).split("/", 2);
        if (parts[0].isEmpty()) {
            throw new CommandException("--location has no bucket: use s3://BUCKET/PREFIX");
        }
        try {
            return new S3BlobStore(configured(S3Bucket.named(parts[0]).withPrefix(parts.length == 2 ? parts[1] : "")));
        } catch (IllegalArgumentException e) {
            throw new CommandException("cannot open " + location + ": " + e.getMessage(), e);
        }
    }

    private S3Bucket configured(S3Bucket named) {
        AwsSettings settings = AwsSettings.of(profile);
        S3Bucket bucket = named.withRegion(region == null ? settings.region() : region);
        if (endpoint != null) {
            if (endpoint.getHost() == null) {
                throw new CommandException("--endpoint must be a URL such as https://s3.example.com");
            }
            bucket = bucket.withEndpoint(endpoint);
        }
        if (profile != null) {
            bucket = bucket.withProfile(profile);
        }
        if (pathStyle != null) {
            bucket = bucket.withPathStyle(pathStyle);
        }
        Path certificates = caBundle == null ? settings.caBundle().orElse(null) : caBundle;
        return certificates == null ? bucket : bucket.withCaBundle(TextFiles.read("the CA bundle", certificates));
    }

    private static KeyEncryptionKey password(Path file) {
        try {
            return KeyEncryptionKey.ofPassword(
                    TextFiles.read("the password file", file).strip());
        } catch (IllegalArgumentException e) {
            throw new CommandException(file + ": " + e.getMessage(), e);
        }
    }

    private static KeyEncryptionKey key(Path file) {
        try {
            byte[] bytes = Files.readAllBytes(file);
            return KeyEncryptionKey.of(bytes.length == KeyEncryptionKey.LENGTH ? bytes : decoded(file));
        } catch (IOException e) {
            throw new CommandException("cannot read the key in " + file + ": specify the key file with --key-file", e);
        }
    }

    private static byte[] decoded(Path file) {
        try {
            byte[] key = Base64.getMimeDecoder()
                    .decode(TextFiles.read("the key file", file).strip());
            if (key.length == KeyEncryptionKey.LENGTH) {
                return key;
            }
        } catch (IllegalArgumentException e) {
            // reported below
        }
        throw new CommandException(
                file + " must contain a key of " + KeyEncryptionKey.LENGTH + " bytes, raw or base64-encoded");
    }
}
