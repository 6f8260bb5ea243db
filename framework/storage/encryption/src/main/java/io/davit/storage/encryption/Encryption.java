package io.davit.storage.encryption;

import io.davit.storage.Store;
import io.davit.storage.StoreException;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;

/**
 * Encryption at rest, configured by the same file as kube-apiserver's {@code --encryption-provider-config}. The file is
 * reloaded when it changes; while it is invalid, the previous configuration stays in effect.
 *
 * @see <a href="https://kubernetes.io/docs/tasks/administer-cluster/encrypt-data/">Encrypting confidential data at
 *     rest</a>
 */
public final class Encryption implements AutoCloseable {

    private static final Logger LOG = System.getLogger(Encryption.class.getName());
    private static final Duration RELOAD_INTERVAL = Duration.ofSeconds(1);

    /** How long replaced providers stay open for calls that are in progress. */
    private static final Duration CLOSE_GRACE_PERIOD = Duration.ofSeconds(30);

    private final Path configurationFile;
    private final Thread reloadThread;
    private volatile byte[] loadedContent;
    private volatile EncryptionConfiguration configuration;

    private Encryption(Path configurationFile) {
        this.configurationFile = configurationFile;
        this.loadedContent = readContent();
        this.configuration = EncryptionConfigurationReader.parse(configurationFile, loadedContent);
        this.reloadThread = Thread.ofVirtual().name("follow-encryption").unstarted(this::pollForChanges);
    }

    /**
     * Loads the file, and reloads it on changes until this is closed.
     *
     * @throws StoreException if the file is invalid; the message never contains a key
     */
    public static Encryption of(Path file) {
        Encryption encryption = new Encryption(file);
        encryption.reloadThread.start();
        return encryption;
    }

    /**
     * Wraps a store so that its values are encrypted. Existing values remain readable if the configuration has a
     * provider for them.
     */
    public Store over(Store store) {
        return new EncryptedStore(
                store,
                () -> EncryptionConfiguration.IDENTITY_ONLY,
                resource -> () -> configuration.providersFor(resource));
    }

    /** Stops reloading the file. The wrapped stores can no longer decrypt their values afterwards. */
    @Override
    public void close() {
        reloadThread.interrupt();
        configuration.close();
    }

    private void pollForChanges() {
        try {
            while (true) {
                Thread.sleep(RELOAD_INTERVAL);
                reload();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void reload() {
        try {
            byte[] content = readContent();
            if (!Arrays.equals(content, loadedContent)) {
                loadedContent = content;
                EncryptionConfiguration previousConfiguration = configuration;
                configuration = EncryptionConfigurationReader.parse(configurationFile, content);
                LOG.log(Level.INFO, "reloaded the encryption configuration {0}", configurationFile);
                Thread.ofVirtual().name("close-encryption").start(() -> closeAfterGracePeriod(previousConfiguration));
            }
        } catch (StoreException e) {
            // An unreadable file is probably being replaced, so it is retried. An invalid one is logged once.
            if (!(e.getCause() instanceof IOException)) {
                LOG.log(Level.WARNING, "{0}. The previous configuration stays in effect", e.getMessage());
            }
        }
    }

    private static void closeAfterGracePeriod(EncryptionConfiguration previousConfiguration) {
        try {
            Thread.sleep(CLOSE_GRACE_PERIOD);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        previousConfiguration.close();
    }

    private byte[] readContent() {
        try {
            return Files.readAllBytes(configurationFile);
        } catch (NoSuchFileException e) {
            throw new StoreException("the encryption configuration " + configurationFile + " does not exist", e);
        } catch (IOException e) {
            throw new StoreException(
                    "cannot read the encryption configuration " + configurationFile + ": " + e.getMessage(), e);
        }
    }
}
