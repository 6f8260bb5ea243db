package io.davit.webhook;

import io.davit.pki.ServingKeyManager;
import io.davit.webhook.certificate.Certificates;
import io.davit.webhook.registration.ConnectivityCheckException;
import io.davit.webhook.registration.Registration;
import io.davit.webhook.server.ReviewLimits;
import io.davit.webhook.server.ReviewServer;
import io.davit.webhook.server.WebhookRequest;
import io.davit.webhook.server.WebhookResponse;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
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
 * succeeds. On shutdown, the webhooks are unregistered before the server stops.
 */
public final class Webhooks implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(Webhooks.class);
    private static final Duration INITIAL_BACKOFF = Duration.ofMillis(250);
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(4);

    private final Settings settings;
    private final Supplier<Certificates> certificates;
    private final Function<WebhookRequest, WebhookResponse> answers;
    private final IntFunction<@Nullable Registration> registration;
    private final Semaphore refreshes = new Semaphore(0);
    private volatile CountDownLatch registered = new CountDownLatch(1);
    private volatile @Nullable Thread thread;
    private volatile @Nullable String problem;
    private volatile @Nullable Registration current;
    private @Nullable String told;

    /**
     * The webhook server's settings.
     *
     * @param needed whether the application has any webhooks
     * @param host the address to listen on
     * @param port 0 for any free port
     * @param startTimeout how long startup waits for the registration
     * @param interval the interval between checks of certificates and configurations
     * @param silence how long the server must be idle before it closes the last connection
     * @param unregisters whether the last replica unregisters the webhooks on shutdown
     */
    public record Settings(
            boolean needed,
            String host,
            int port,
            Duration startTimeout,
            Duration interval,
            Duration silence,
            boolean unregisters) {

        public Settings(
                boolean required,
                String host,
                int port,
                Duration startTimeout,
                Duration interval,
                Duration idleTimeout) {
            this(required, host, port, startTimeout, interval, idleTimeout, true);
        }
    }

    /**
     * Performs no I/O until it is started.
     *
     * @param certificates retried until it first succeeds
     * @param registration creates the registration for the server's port, or returns null if an installer registers the webhooks
     */
    public Webhooks(
            Settings settings,
            Supplier<Certificates> certificates,
            Function<WebhookRequest, WebhookResponse> answers,
            IntFunction<@Nullable Registration> registration) {
        this.settings = settings;
        this.certificates = certificates;
        this.answers = answers;
        this.registration = registration;
    }

    /** An application without webhooks opens no port. */
    @Override
    public boolean isAutoStartup() {
        return settings.needed();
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
        registered = new CountDownLatch(1);
        Thread started = Thread.ofPlatform().name("webhooks").unstarted(this::run);
        thread = started;
        started.start();
        try {
            if (!registered.await(settings.startTimeout().toNanos(), TimeUnit.NANOSECONDS)
                    && settings.startTimeout().isPositive()) {
                String reason = problem().orElse("registration is still in progress");
                stop();
                throw new IllegalStateException(
                        "the webhooks were not registered within %s: %s".formatted(settings.startTimeout(), reason));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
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
        refreshes.release();
    }

    /** Returns whether the webhooks have been registered. */
    public boolean areRegistered() {
        return registered.getCount() == 0;
    }

    /** Returns whether the last periodic check confirmed or restored the registration. */
    public boolean hasConfirmedRegistration() {
        return areRegistered() && problem == null;
    }

    /** Returns the error of the last periodic check, if any. */
    public Optional<String> problem() {
        return Optional.ofNullable(problem);
    }

    /** Returns when a watchdog last unregistered the webhooks, which may have been before this process started. */
    public Optional<Instant> lastUnregistered() {
        return Optional.ofNullable(current).flatMap(Registration::lastUnregistered);
    }

    private void run() {
        Certificates servingCertificates = retry(certificates::get);
        ReviewServer server = servingCertificates == null ? null : retry(() -> startServer(servingCertificates));
        if (servingCertificates == null || server == null) {
            return;
        }
        Registration registry = registration.apply(server.port());
        current = registry;
        try {
            while (isRunning()) {
                retry(() -> {
                    sync(servingCertificates, registry);
                    return true;
                });
                if (refreshes.tryAcquire(settings.interval().toNanos(), TimeUnit.NANOSECONDS)) {
                    refreshes.drainPermits();
                }
            }
        } catch (InterruptedException e) {
            // The application is shutting down.
        } finally {
            Thread.interrupted();
            shutDown(server, settings.unregisters() ? registry : null);
        }
    }

    private ReviewServer startServer(Certificates servingCertificates) {
        ReviewServer server = ReviewServer.start(
                settings.host(),
                settings.port(),
                new ServingKeyManager(servingCertificates::servingCertificate),
                ReviewLimits.DEFAULT,
                answers);
        LOG.info("Webhook server is listening on port {}", server.port());
        return server;
    }

    /** Publishes a new CA bundle immediately, so that the next step of a rotation need not wait for the next check. */
    private void sync(Certificates servingCertificates, @Nullable Registration registry) throws InterruptedException {
        if (registry == null) {
            registered.countDown();
            servingCertificates.refresh();
            return;
        }
        List<X509Certificate> trusted;
        do {
            trusted = servingCertificates.caBundle();
            try {
                registry.ensureRegistered(trusted);
            } catch (ConnectivityCheckException e) {
                // The certificate may be the cause, such as one that expired while nothing ran.
                servingCertificates.refresh();
                throw e;
            }
            if (!areRegistered()) {
                LOG.info("Registered the webhooks with the API server");
                registered.countDown();
            }
            servingCertificates.refresh();
        } while (!servingCertificates.caBundle().equals(trusted));
    }

    /** An operation that may fail temporarily, such as an API request. */
    private interface Attempt<T> {

        T get() throws InterruptedException;
    }

    /** Retries until the attempt succeeds, and returns null if the application stops first. */
    private <T> @Nullable T retry(Attempt<T> attempt) {
        Duration delay = INITIAL_BACKOFF;
        try {
            while (isRunning()) {
                try {
                    T actual = attempt.get();
                    problem = null;
                    told = null;
                    return actual;
                } catch (RuntimeException e) {
                    logFailure(e, delay);
                }
                Thread.sleep(delay);
                delay = Collections.min(List.of(delay.multipliedBy(2), settings.interval()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return null;
    }

    /** Logs a failure, except for the first few: a new pod is not reachable immediately. */
    private void logFailure(RuntimeException e, Duration delay) {
        String message = Objects.requireNonNullElse(e.getMessage(), e.getClass().getSimpleName());
        problem = message;
        boolean shouldLog = areRegistered() || delay.compareTo(MAX_BACKOFF) >= 0 || delay.equals(settings.interval());
        if (isRunning() && shouldLog && !message.equals(told)) {
            told = message;
            LOG.warn("Webhooks {}: {}", areRegistered() ? "could not be refreshed" : "are not registered yet", message);
        }
        LOG.debug("Webhook registration failed", e);
    }

    /**
     * Replicas that stop together still see each other at first, so one that left the webhooks registered checks again
     * after the endpoints have been updated.
     */
    private void shutDown(ReviewServer server, @Nullable Registration registry) {
        boolean withdrawn = unregister(registry);
        server.drain(settings.silence());
        if (!withdrawn && settings.silence().isPositive()) {
            unregister(registry);
        }
        server.close();
    }

    private boolean unregister(@Nullable Registration registry) {
        try {
            return registry == null || registry.unregister();
        } catch (RuntimeException e) {
            LOG.warn(
                    "Failed to unregister the webhooks on shutdown; the API server may keep calling them: {}",
                    e.getMessage());
            return false;
        }
    }
}
