package io.davit.apiserver;

import io.davit.pki.Keyring;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renews the certificates of a running server, shortly before they expire and after a wrong clock is corrected; {@link
 * Keyring#renew} decides when. Also loads service account signing keys that were added to the directory.
 */
final class CertificateRenewal implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(CertificateRenewal.class);
    private static final Duration INTERVAL = Duration.ofMinutes(1);

    private final Keyring keyring;
    private final Thread thread;

    private CertificateRenewal(Keyring keyring) {
        this.keyring = keyring;
        this.thread = Thread.ofVirtual().name("renew-certificates").unstarted(this::run);
    }

    static CertificateRenewal start(Keyring keyring) {
        CertificateRenewal renewal = new CertificateRenewal(keyring);
        renewal.thread.start();
        return renewal;
    }

    @Override
    public void close() {
        thread.interrupt();
    }

    private void run() {
        try {
            while (true) {
                Thread.sleep(INTERVAL);
                tryRenew(keyring::renew);
                tryRenew(keyring.accountKeys()::takeOver);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void tryRenew(Runnable renewal) {
        try {
            renewal.run();
        } catch (RuntimeException e) {
            LOG.warn("failed to renew certificates or keys, will retry: {}", e.getMessage());
        }
    }
}
