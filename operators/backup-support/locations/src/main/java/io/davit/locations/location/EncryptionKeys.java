package io.davit.locations.location;

import static io.davit.operator.Resources.name;

import io.davit.crds.backup.BackupLocation;
import io.davit.locations.BackupException;
import io.davit.model.file.PortableFiles;
import io.davit.operator.Events;
import io.davit.operator.Waiting;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.Repository;
import io.davit.repository.blobstore.BlobStore;
import io.davit.repository.crypto.KeyEncryptionKey;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads the encryption keys of backups. It generates one only for a directory of the operator: a bucket is meant to
 * outlive the cluster, and so must its key.
 */
final class EncryptionKeys {

    /** The Secret with the key for a namespace's locations that specify none. */
    static final String DEFAULT_SECRET_NAME = "davit-backup-key";

    /** Marks a generated key. Earlier releases accept such a key once this is removed. */
    private static final String UNSAVED_ANNOTATION = "davit.io/unsaved-key";

    /** Whether the user has a copy of the key outside the cluster. */
    private static final String SAVED_ANNOTATION = "davit.io/key-saved";

    private static final Duration KEY_POLL_INTERVAL = Duration.ofSeconds(15);
    private static final Logger LOG = LoggerFactory.getLogger(EncryptionKeys.class);
    private static final String UNIX_SCHEME = "unix://";
    private static final String ENCRYPTION_KEY_DATA_KEY = "key";
    private static final String PASSWORD_DATA_KEY = "password";
    private static final String KEY_BACKUP_REMINDER =
            "%s contains the backup encryption key: save it elsewhere, because the backups cannot be read without it";

    private final ClusterClient api;
    private final Events events;

    EncryptionKeys(ClusterClient api, Events events) {
        this.api = api;
        this.events = events;
    }

    KeyEncryptionKey loadKey(BackupLocation location) {
        String namespace = location.getMetadata().getNamespace();
        BackupLocation.Encryption encryption = location.getSpec().encryption();
        if (encryption == null) {
            // A new key could not decrypt the contents of a read-only location.
            return LocationResolver.isReadOnly(location) || location.getSpec().directory() == null
                    ? loadKey(getSecret(namespace, new LocalObjectReference(DEFAULT_SECRET_NAME)))
                    : loadOrCreateDefaultKey(namespace, location);
        }
        return encryption.kms() != null
                ? KeyEncryptionKey.ofKms(parseSocketPath(encryption.kms().endpoint()))
                : loadKey(getSecret(namespace, encryption.secretRef()));
    }

    /** Returns the key that the location rotates away from; empty once its Secret has been deleted. */
    Optional<KeyEncryptionKey> loadPreviousKey(BackupLocation location) {
        return Optional.ofNullable(location.getSpec().encryption())
                .map(BackupLocation.Encryption::previousSecretRef)
                .flatMap(reference ->
                        api.get(Secret.class, location.getMetadata().getNamespace(), reference.getName()))
                .map(EncryptionKeys::loadKey);
    }

    private static Path parseSocketPath(String endpoint) {
        if (!endpoint.startsWith(UNIX_SCHEME)) {
            throw new BackupException(
                    "InvalidEndpoint", "spec.encryption.kms.endpoint must be a socket such as unix:///run/kms.sock");
        }
        return Path.of(endpoint.substring(UNIX_SCHEME.length()));
    }

    /** Returns the Secret. A missing one is a retryable failure, because it may not have been created yet. */
    Secret getSecret(String namespace, @Nullable LocalObjectReference reference) {
        String name = reference == null ? "" : reference.getName();
        return api.get(Secret.class, namespace, name)
                .orElseThrow(() -> new Waiting("Missing", "Secret %s/%s does not exist".formatted(namespace, name)));
    }

    /**
     * Reads the key from a Secret. A password's trailing newline is removed, as the CLI does, because passwords from
     * files often have one.
     */
    private static KeyEncryptionKey loadKey(Secret secret) {
        Optional<byte[]> key = decodeValue(secret, ENCRYPTION_KEY_DATA_KEY);
        Optional<byte[]> password = decodeValue(secret, PASSWORD_DATA_KEY);
        if (key.isEmpty() && password.isEmpty()) {
            throw new Waiting("MissingKey", "Secret %s has neither key nor password".formatted(name(secret)));
        }
        try {
            return key.map(KeyEncryptionKey::of)
                    .orElseGet(() -> KeyEncryptionKey.ofPassword(
                            new String(password.orElseThrow(), StandardCharsets.UTF_8).strip()));
        } catch (IllegalArgumentException e) {
            throw new BackupException("InvalidKey", "Secret %s: %s".formatted(name(secret), e.getMessage()), e);
        }
    }

    private static Optional<byte[]> decodeValue(Secret secret, String key) {
        return Optional.ofNullable(secret.getData()).map(data -> data.get(key)).map(Base64.getDecoder()::decode);
    }

    /**
     * @param eventTarget the object that gets an Event if a key is generated; null for none
     */
    KeyEncryptionKey loadOrCreateDefaultKey(String namespace, @Nullable HasMetadata eventTarget) {
        Optional<Secret> secret = api.get(Secret.class, namespace, DEFAULT_SECRET_NAME);
        return loadKey(secret.orElseGet(() -> generateKeySecret(namespace, eventTarget)));
    }

    /** Keeps a key from being generated for existing backups: it could not open them, and its Secret is immutable. */
    void requireDefaultKeyIfInUse(String namespace, BlobStore blobStore) {
        BooleanSupplier missing =
                () -> api.get(Secret.class, namespace, DEFAULT_SECRET_NAME).isEmpty();
        // Checked again, because another thread may have just created both the key and the repository.
        if (missing.getAsBoolean() && Repository.existsIn(blobStore) && missing.getAsBoolean()) {
            throw new Waiting(
                    "Missing",
                    "Secret %1$s/%2$s does not exist, and the location already has backups. Create it from the saved key: kubectl create secret generic %2$s -n %1$s --from-file=key=backup.key"
                            .formatted(namespace, DEFAULT_SECRET_NAME));
        }
    }

    /** Keeps a new remote repository from being encrypted with a key that would be lost with the cluster. */
    void requireSavedDefaultKeyIfNew(String namespace, BlobStore blobStore) {
        Optional<Secret> secret = api.get(Secret.class, namespace, DEFAULT_SECRET_NAME);
        if (secret.filter(EncryptionKeys::isSaved).isPresent() || Repository.existsIn(blobStore)) {
            return;
        }
        String message = secret.isEmpty()
                ? ("The location needs an encryption key that outlives the cluster. Create one, and keep backup.key with"
                                + " your passwords: test -e backup.key || (umask 077; head -c 32 /dev/urandom > backup.key);"
                                + " kubectl create secret generic %s -n %s --from-file=key=backup.key")
                        .formatted(DEFAULT_SECRET_NAME, namespace)
                : ("The key in Secret %2$s/%1$s may have been generated in this cluster, and would be lost with it. Save it with"
                                + " your passwords: (umask 077; kubectl get secret %1$s -n %2$s -o jsonpath='{.data.key}'"
                                + " | base64 -d > generated.key). Then confirm that: kubectl annotate secret %1$s -n %2$s %3$s- %4$s=true")
                        .formatted(DEFAULT_SECRET_NAME, namespace, UNSAVED_ANNOTATION, SAVED_ANNOTATION);
        throw new Waiting("KeyRequired", message).retryAfter(KEY_POLL_INTERVAL);
    }

    /** Not every generated key has a mark, but each is immutable, unlike a Secret from {@code kubectl create secret}. */
    private static boolean isSaved(Secret secret) {
        Map<String, String> annotations = secret.getMetadata().getAnnotations();
        boolean mayBeGenerated = annotations.containsKey(UNSAVED_ANNOTATION)
                || (Boolean.TRUE.equals(secret.getImmutable())
                        && secret.getData().keySet().equals(Set.of(ENCRYPTION_KEY_DATA_KEY)));
        return !mayBeGenerated || "true".equals(annotations.get(SAVED_ANNOTATION));
    }

    /** Returns whether the location names no key, or the Secret that the operator may generate. */
    static boolean usesDefaultKey(BackupLocation location) {
        BackupLocation.Encryption encryption = location.getSpec().encryption();
        return encryption == null || new LocalObjectReference(DEFAULT_SECRET_NAME).equals(encryption.secretRef());
    }

    private Secret generateKeySecret(String namespace, @Nullable HasMetadata eventTarget) {
        Secret secret = new SecretBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName(DEFAULT_SECRET_NAME)
                .addToAnnotations(UNSAVED_ANNOTATION, "true")
                .endMetadata()
                .withImmutable(true)
                .addToData(
                        ENCRYPTION_KEY_DATA_KEY,
                        Base64.getEncoder().encodeToString(KeyEncryptionKey.generateKeyBytes()))
                .build();
        try {
            Secret created = api.create(secret);
            String message = KEY_BACKUP_REMINDER.formatted("Secret " + namespace + "/" + DEFAULT_SECRET_NAME);
            LOG.warn(message);
            if (eventTarget != null) {
                events.from("davit-backup").warning(eventTarget, "KeyMade", message);
            }
            return created;
        } catch (KubernetesClientException e) {
            if (e.getCode() == 409) {
                return getSecret(namespace, new LocalObjectReference(DEFAULT_SECRET_NAME)); // created concurrently
            }
            throw e;
        }
    }

    /** Reads the key from a file, which is created if missing. */
    static KeyEncryptionKey loadKey(Path file) {
        try {
            if (!Files.exists(file)) {
                generateKeyFile(file);
                LOG.warn(KEY_BACKUP_REMINDER.formatted(file));
            }
            return KeyEncryptionKey.of(Files.readAllBytes(file));
        } catch (IOException | IllegalArgumentException e) {
            throw new BackupException("NoKey", "cannot use the key in %s: %s".formatted(file, e.getMessage()), e);
        }
    }

    private static void generateKeyFile(Path file) throws IOException {
        Path folder = file.toAbsolutePath().getParent();
        Files.createDirectories(folder);
        Path temporary = Files.createTempFile(folder, "key", "", PortableFiles.ownerOnlyFile(file));
        try {
            Files.write(temporary, KeyEncryptionKey.generateKeyBytes());
            Files.createLink(file, temporary);
        } catch (FileAlreadyExistsException e) {
            LOG.debug("{} was created concurrently", file);
        } finally {
            Files.delete(temporary);
        }
    }
}
