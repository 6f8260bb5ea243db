package io.davit.webhook;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/** The state of an application's webhooks. It is available as a bean unless webhooks are disabled. */
public interface WebhookStatus {

    /** Returns whether the last periodic check confirmed or restored the registration. */
    boolean isAvailable();

    /** Returns the error of the last periodic check, if any. */
    Optional<String> problem();

    /** Returns when a watchdog last unregistered the webhooks, which may have been before this process started. */
    Optional<Instant> lastUnregistered();

    /** Returns the namespaces for which the webhooks are never called. */
    Set<String> excludedNamespaces();
}
