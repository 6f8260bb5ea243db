package io.davit.webhook;

import io.davit.pki.ServingKeyManager;
import io.davit.webhook.certificate.Certificates;
import io.davit.webhook.registration.Registration;
import io.davit.webhook.registration.TrialFailure;
import io.davit.webhook.server.Question;
import io.davit.webhook.server.Reply;
import io.davit.webhook.server.ReviewLimits;
import io.davit.webhook.server.ReviewServer;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/**
 * The webhooks of an application, from the first answer to the last.
 *
 * <p>They answer first, then the API server is told of them. Until that has worked it is tried again, and the application runs on meanwhile. When the
 * application stops, the API server is told to ask no more before the last answer is given.
 */
public final class Webhooks implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(Webhooks.class);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(250);
    private static final Duration LONG_PAUSE = Duration.ofSeconds(4);

    private final Settings settings;
    private final Supplier<Certificates> certificates;
    private final Function<Question, Reply> answers;
    private final IntFunction<Registration> registration;
    private volatile CountDownLatch registered = new CountDownLatch(1);
    private volatile @Nullable Thread thread;
    private volatile @Nullable String problem;
    private @Nullable String told;

    /**
     * How they run.
     *
     * @param needed whether there is anything to ask
     * @param host the address to listen at
     * @param port 0 for any free one
     * @param startTimeout how long the application's start waits until the API server asks
     * @param interval after which certificates and configurations are looked at again
     * @param silence how long nobody may have asked anything when the last connection is closed
     */
    public record Settings(
            boolean needed, String host, int port, Duration startTimeout, Duration interval, Duration silence) {}

    /**
     * Nothing is read or asked before the start.
     *
     * @param certificates had when the first try to get them succeeds
     * @param registration for the port at which they answer
     */
    public Webhooks(
            Settings settings,
            Supplier<Certificates> certificates,
            Function<Question, Reply> answers,
            IntFunction<Registration> registration) {
        this.settings = settings;
        this.certificates = certificates;
        this.answers = answers;
        this.registration = registration;
    }

    /** An application without any needs no port. */
    @Override
    public boolean isAutoStartup() {
        return settings.needed();
    }

    /** Before the operators, whose resources may need a conversion, and after what makes namespaces and definitions. */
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
                String why = problem().orElse("registration is still in progress");
                stop();
                throw new IllegalStateException(
                        "the webhooks were not registered within %s: %s".formatted(settings.startTimeout(), why));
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

    /** Whether the API server asks them. */
    public boolean areRegistered() {
        return registered.getCount() == 0;
    }

    /** Whether the last look found the API server asking them, or had it do so. */
    public boolean areAsked() {
        return areRegistered() && problem == null;
    }

    /** What was wrong at the last look; empty if nothing was. */
    public Optional<String> problem() {
        return Optional.ofNullable(problem);
    }

    private void run() {
        Certificates shown = retry(certificates::get);
        ReviewServer server = shown == null ? null : retry(() -> serve(shown));
        if (shown == null || server == null) {
            return;
        }
        Registration registry = registration.apply(server.port());
        try {
            while (isRunning()) {
                retry(() -> {
                    look(shown, registry);
                    return true;
                });
                Thread.sleep(settings.interval());
            }
        } catch (InterruptedException e) {
            // The application stops.
        } finally {
            Thread.interrupted();
            end(server, registry);
        }
    }

    private ReviewServer serve(Certificates shown) {
        ReviewServer server = ReviewServer.start(
                settings.host(), settings.port(), new ServingKeyManager(shown::serving), ReviewLimits.USUAL, answers);
        LOG.info("Webhook server is listening on port {}", server.port());
        return server;
    }

    /** The API server is told of new authorities at once, so that the next step of a renewal need not wait for the next look. */
    private void look(Certificates shown, Registration registry) throws InterruptedException {
        List<X509Certificate> trusted;
        do {
            trusted = shown.authorities();
            try {
                registry.keep(trusted);
            } catch (TrialFailure e) {
                // The certificate may be the cause, such as one that expired while nothing ran.
                shown.refresh();
                throw e;
            }
            if (!areRegistered()) {
                LOG.info("Registered the webhooks with the API server");
                registered.countDown();
            }
            shown.refresh();
        } while (!shown.authorities().equals(trusted));
    }

    /** What may fail for a while, such as anything that needs the API server. */
    private interface Attempt<T> {

        T get() throws InterruptedException;
    }

    /** Tries until it works; null when the application stops before. */
    private <T> @Nullable T retry(Attempt<T> attempt) {
        Duration pause = FIRST_PAUSE;
        try {
            while (isRunning()) {
                try {
                    T got = attempt.get();
                    problem = null;
                    told = null;
                    return got;
                } catch (RuntimeException e) {
                    tell(e, pause);
                }
                Thread.sleep(pause);
                pause = Collections.min(List.of(pause.multipliedBy(2), settings.interval()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return null;
    }

    /** A pod that has just started is not reached at once, which is no reason to worry. */
    private void tell(RuntimeException e, Duration pause) {
        String message = Objects.requireNonNullElse(e.getMessage(), e.getClass().getSimpleName());
        problem = message;
        boolean matters = areRegistered() || pause.compareTo(LONG_PAUSE) >= 0 || pause.equals(settings.interval());
        if (isRunning() && matters && !message.equals(told)) {
            told = message;
            LOG.warn("Webhooks {}: {}", areRegistered() ? "could not be refreshed" : "are not registered yet", message);
        }
        LOG.debug("Webhook registration failed", e);
    }

    /** Replicas that stop together still see each other at first, so whoever leaves it to others looks again when all have heard. */
    private void end(ReviewServer server, Registration registry) {
        boolean withdrawn = withdraw(registry);
        server.awaitSilence(settings.silence());
        if (!withdrawn && settings.silence().isPositive()) {
            withdraw(registry);
        }
        server.close();
    }

    private boolean withdraw(Registration registry) {
        try {
            return registry.withdraw();
        } catch (RuntimeException e) {
            LOG.warn("Failed to unregister the webhooks on shutdown; the API server may keep calling them: {}", e.getMessage());
            return false;
        }
    }
}
