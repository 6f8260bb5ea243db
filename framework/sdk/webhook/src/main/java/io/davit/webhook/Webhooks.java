package io.davit.webhook;

import io.davit.model.internal.ExponentialBackoff;
import io.davit.pki.ServingKeyManager;
import io.davit.webhook.certificate.Certificates;
import io.davit.webhook.registration.ConnectivityCheckException;
import io.davit.webhook.registration.Registration;
import io.davit.webhook.registration.WebhookEntry;
import io.davit.webhook.server.ReviewLimits;
import io.davit.webhook.server.ReviewServer;
import io.davit.webhook.server.WebhookRequest;
import io.davit.webhook.server.WebhookResponse;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Manages the lifecycle of an application's webhooks.
 *
 * <p>The server starts first, then the webhooks are registered. Registration is retried in the background until it
 * succeeds. On shutdown, they are {@linkplain Registration#unregister unregistered} before the server stops.
 */
public final class Webhooks implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(Webhooks.class);
    private static final Duration INITIAL_BACKOFF = Duration.ofMillis(250);
    private static final Duration BACKOFF_LOGGING_THRESHOLD = Duration.ofSeconds(4);

    private final Settings settings;
    private final Supplier<Certificates> certificatesSupplier;
    private final Function<WebhookRequest, WebhookResponse> requestHandler;
    private final IntFunction<@Nullable Registration> registrationFactory;
    private final Semaphore refreshRequests = new Semaphore(0);
    private volatile CountDownLatch registeredLatch = new CountDownLatch(1);
    private volatile @Nullable Thread thread;
    private volatile @Nullable String lastError;
    private volatile @Nullable Registration currentRegistration;
    private @Nullable String lastLoggedError;

    /**
     * The webhook server's settings.
     *
     * @param enabled whether the application has any webhooks
     * @param host the address to listen on
     * @param port 0 for any free port
     * @param startTimeout how long startup waits for the registration
     * @param checkInterval the interval between checks of certificates and configurations
     * @param drainIdleTimeout how long the server must be idle before it closes the last connection
     * @param unregisterOnShutdown whether the last replica unregisters the webhooks on shutdown
     */
    public record Settings(
            boolean enabled,
            String host,
            int port,
            Duration startTimeout,
            Duration checkInterval,
            Duration drainIdleTimeout,
            boolean unregisterOnShutdown) {

        public Settings(
                boolean required,
                String host,
                int port,
                Duration startTimeout,
                Duration checkInterval,
                Duration idleTimeout) {
            this(required, host, port, startTimeout, checkInterval, idleTimeout, true);
        }
    }

    /**
     * Performs no I/O until it is started.
     *
     * @param certificatesSupplier retried until it first succeeds
     * @param registrationFactory creates the registration for the server's port, or returns null if an installer registers the webhooks
     */
    public Webhooks(
            Settings settings,
            Supplier<Certificates> certificatesSupplier,
            Function<WebhookRequest, WebhookResponse> requestHandler,
            IntFunction<@Nullable Registration> registrationFactory) {
        this.settings = settings;
        this.certificatesSupplier = certificatesSupplier;
        this.requestHandler = requestHandler;
        this.registrationFactory = registrationFactory;
    }

    /** Passes the webhooks to the application's own API server, instead of {@linkplain #start starting} a server for them. */
    public void registerWith(InProcessRegistration server, Supplier<List<WebhookEntry>> entries) {
        server.register(entries, requestHandler);
        registeredLatch.countDown();
    }

    /** An application without webhooks opens no port. */
    @Override
    public boolean isAutoStartup() {
        return settings.enabled();
    }

    /**
     * Starts before the operators, whose resources may need conversion, and after the beans that create namespaces and
     * CRDs.
     */
    @Override
    public int getPhase() {
        return 0;
    }

    @Override
    public void start() {
        requireNoInstalledReplica();
        registeredLatch = new CountDownLatch(1);
        Thread started = Thread.ofPlatform().name("webhooks").unstarted(this::serveUntilStopped);
        thread = started;
        started.start();
        try {
            if (!registeredLatch.await(settings.startTimeout().toNanos(), TimeUnit.NANOSECONDS)
                    && settings.startTimeout().isPositive()) {
                String reason = lastError().orElse("registration is still in progress");
                stop();
                throw new IllegalStateException(
                        "the webhooks were not registered within %s: %s".formatted(settings.startTimeout(), reason));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void requireNoInstalledReplica() {
        try {
            Optional.ofNullable(registrationFactory.apply(settings.port()))
                    .ifPresent(Registration::requireNoInstalledReplica);
        } catch (KubernetesClientException e) {
            LOG.debug("Could not look for an installed operator; each attempt to register does so again", e);
        }
    }

    @Override
    public void stop() {
        Thread running = thread;
        thread = null;
        if (running != null) {
            running.interrupt();
            try {
                running.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public boolean isRunning() {
        return thread != null;
    }

    /** Runs the next periodic check now, without waiting for it. */
    public void refresh() {
        refreshRequests.release();
    }

    /** Returns whether the webhooks have been registered. */
    public boolean isRegistered() {
        return registeredLatch.getCount() == 0;
    }

    /** Returns whether the last periodic check confirmed or restored the registration. */
    public boolean hasConfirmedRegistration() {
        return isRegistered() && lastError == null;
    }

    /** Returns the error of the last periodic check, if any. */
    public Optional<String> lastError() {
        return Optional.ofNullable(lastError);
    }

    /** Returns when a watchdog last unregistered the webhooks, which may have been before this process started. */
    public Optional<Instant> lastUnregisteredAt() {
        return Optional.ofNullable(currentRegistration).flatMap(Registration::lastUnregisteredAt);
    }

    private void serveUntilStopped() {
        Certificates servingCertificates = retryWithBackoff(certificatesSupplier::get);
        ReviewServer server =
                servingCertificates == null ? null : retryWithBackoff(() -> startServer(servingCertificates));
        if (servingCertificates == null || server == null) {
            return;
        }
        Registration registration = registrationFactory.apply(server.port());
        currentRegistration = registration;
        try {
            while (isRunning()) {
                retryWithBackoff(() -> {
                    syncRegistration(servingCertificates, registration);
                    return true;
                });
                if (refreshRequests.tryAcquire(settings.checkInterval().toNanos(), TimeUnit.NANOSECONDS)) {
                    refreshRequests.drainPermits();
                }
            }
        } catch (InterruptedException e) {
            // The application is shutting down.
        } finally {
            Thread.interrupted();
            shutDown(server, settings.unregisterOnShutdown() ? registration : null);
        }
    }

    private ReviewServer startServer(Certificates servingCertificates) {
        ReviewServer server = ReviewServer.start(
                settings.host(),
                settings.port(),
                new ServingKeyManager(servingCertificates::servingCertificate),
                ReviewLimits.DEFAULT,
                requestHandler);
        LOG.info("Webhook server is listening on port {}", server.port());
        return server;
    }

    /** Publishes a new CA bundle immediately, so that the next step of a rotation need not wait for the next check. */
    private void syncRegistration(Certificates servingCertificates, @Nullable Registration registration)
            throws InterruptedException {
        if (registration == null) {
            registeredLatch.countDown();
            servingCertificates.refresh();
            return;
        }
        List<X509Certificate> trusted;
        do {
            trusted = servingCertificates.caBundle();
            try {
                registration.ensureRegistered(trusted);
            } catch (ConnectivityCheckException e) {
                // The certificate may be the cause, such as one that expired while nothing ran.
                servingCertificates.refresh();
                throw e;
            }
            if (!isRegistered()) {
                LOG.info("Registered the webhooks with the API server");
                registeredLatch.countDown();
            }
            servingCertificates.refresh();
        } while (!servingCertificates.caBundle().equals(trusted));
    }

    /** An operation that may fail temporarily, such as an API request. */
    private interface Attempt<T> {

        T get() throws InterruptedException;
    }

    /** Retries until the attempt succeeds, and returns null if the application stops first. */
    private <T> @Nullable T retryWithBackoff(Attempt<T> attempt) {
        ExponentialBackoff backoff = ExponentialBackoff.doubling(INITIAL_BACKOFF, settings.checkInterval());
        Duration delay = backoff.initial();
        try {
            while (isRunning()) {
                try {
                    T actual = attempt.get();
                    lastError = null;
                    lastLoggedError = null;
                    return actual;
                } catch (RuntimeException e) {
                    logFailure(e, delay);
                }
                Thread.sleep(delay);
                delay = backoff.next(delay);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return null;
    }

    /** Logs a failure, except for the first few: a new pod is not reachable immediately. */
    private void logFailure(RuntimeException e, Duration delay) {
        String message = Objects.requireNonNullElse(e.getMessage(), e.getClass().getSimpleName());
        lastError = message;
        boolean shouldLog = isRegistered()
                || delay.compareTo(BACKOFF_LOGGING_THRESHOLD) >= 0
                || delay.equals(settings.checkInterval());
        if (isRunning() && shouldLog && !message.equals(lastLoggedError)) {
            lastLoggedError = message;
            LOG.warn("Webhooks {}: {}", isRegistered() ? "could not be refreshed" : "are not registered yet", message);
        }
        LOG.debug("Webhook registration failed", e);
    }

    /**
     * Replicas that stop together still see each other at first, and an uninstallation may delete the Service after the
     * pods. A replica that left webhooks registered therefore checks again after it has drained.
     */
    private void shutDown(ReviewServer server, @Nullable Registration registration) {
        boolean unregistered = unregister(registration);
        server.drain(settings.drainIdleTimeout());
        if (!unregistered && settings.drainIdleTimeout().isPositive()) {
            unregister(registration);
        }
        server.close();
    }

    private boolean unregister(@Nullable Registration registration) {
        try {
            return registration == null || registration.unregister();
        } catch (RuntimeException e) {
            LOG.warn(
                    "Failed to unregister the webhooks on shutdown; the API server may keep calling them: {}",
                    e.getMessage());
            return false;
        }
    }
}
