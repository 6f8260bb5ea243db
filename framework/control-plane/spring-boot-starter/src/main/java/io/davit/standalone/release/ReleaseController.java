package io.davit.standalone.release;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/** Keeps the newest running release installed. Not thread-safe. */
public final class ReleaseController {

    private static final Logger LOG = LoggerFactory.getLogger(ReleaseController.class);

    private final Installer installer;
    private final Supplier<List<Release>> running;
    private final Duration rollbackDelay;

    /** What this replica has written since its release was last installed. */
    private boolean objectsWritten;

    private @Nullable JsonNode publishedWebhooks;

    /** Starting an older release is a request to roll back. Still running one is not. */
    private boolean hasLed;

    private @Nullable Long abandonedAtNanos;

    /** @param running returns the releases of the replicas that hold a Lease and are not stopping */
    public ReleaseController(Installer installer, Supplier<List<Release>> running, Duration rollbackDelay) {
        this.installer = installer;
        this.running = running;
        this.rollbackDelay = rollbackDelay;
    }

    /**
     * Installs this replica's release if it is its turn.
     *
     * @param webhooks null if they are not known yet
     * @return whether the release is installed
     */
    public boolean reconcile(@Nullable JsonNode webhooks) throws InterruptedException {
        while (true) {
            ReleaseRecord record = installer.record();
            objectsWritten &= installer.release().equals(record.installed());
            if (!isDue(record.decide(installer.release(), running.get()))) {
                return false;
            }
            try {
                lead(record, webhooks);
                return true;
            } catch (Installer.SupersededException e) {
                LOG.debug("Another replica has changed the installed release");
            }
        }
    }

    private boolean isDue(ReleaseRecord.Decision decision) {
        if (decision != ReleaseRecord.Decision.ROLL_BACK) {
            abandonedAtNanos = null;
            return decision == ReleaseRecord.Decision.LEAD;
        }
        if (hasLed && abandonedAtNanos == null) {
            abandonedAtNanos = System.nanoTime();
            LOG.warn(
                    "No replica of the installed release is running. This one rolls back in {} s, or when it is restarted",
                    rollbackDelay.toSeconds());
        }
        return abandonedAtNanos == null || System.nanoTime() - abandonedAtNanos >= rollbackDelay.toNanos();
    }

    private void lead(ReleaseRecord record, @Nullable JsonNode webhooks) throws InterruptedException {
        if (!objectsWritten) {
            installer.install(record, webhooks);
            LOG.info("Installed the release {}", installer.release());
        } else if (!Objects.equals(webhooks, publishedWebhooks)) {
            installer.updateRecord(record, webhooks);
        }
        objectsWritten = true;
        publishedWebhooks = webhooks;
        hasLed = true;
    }
}
