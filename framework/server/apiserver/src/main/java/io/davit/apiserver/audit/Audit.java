package io.davit.apiserver.audit;

import io.davit.apiserver.request.RequestInfo;
import io.davit.apiserver.webhook.WebhookTarget;
import io.davit.registry.metrics.AuditMetrics;
import io.davit.registry.request.Caller;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Records audit events according to the audit policy.
 *
 * @see <a href="https://kubernetes.io/docs/tasks/debug/debug-cluster/audit/">Auditing</a>
 */
public final class Audit implements AutoCloseable {

    /** The no-op instance for a server without an audit policy. */
    public static final Audit NONE = new Audit(new AuditPolicy(List.of()), List.of(), Clock.systemUTC());

    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(5);

    /** The audited requests that lack their last event, without long-running ones. */
    private final AtomicInteger inFlightCount = new AtomicInteger();

    private final AuditPolicy policy;
    private final List<BufferedBackend> backends;
    private final Clock clock;

    private Audit(AuditPolicy policy, List<BufferedBackend> backends, Clock clock) {
        this.policy = policy;
        this.backends = List.copyOf(backends);
        this.clock = clock;
    }

    /**
     * @throws AuditException if the log is not writable
     */
    public static Audit start(AuditOptions options, Clock clock) {
        List<BufferedBackend> backends = new ArrayList<>();
        AuditOptions.Log log = options.log();
        if (log != null) {
            backends.add(log.isStandardOutput() ? LogBackend.ofStandardOutput() : LogBackend.create(log, clock));
        }
        WebhookTarget webhook = options.webhook();
        if (webhook != null) {
            backends.add(WebhookBackend.create(webhook));
        }
        return new Audit(options.policy(), backends, clock);
    }

    /** Begins auditing an authenticated request. */
    public AuditContext begin(Caller user, RequestInfo request, Supplier<RequestOrigin> origin) {
        AuditContext auditContext = newContext(user, request, origin);
        auditContext.onRequestReceived();
        return auditContext;
    }

    /**
     * Records the single event of a request that failed authentication.
     *
     * @return the audit ID; empty if the request is not audited
     */
    public String recordAuthenticationFailure(RequestInfo request, Supplier<RequestOrigin> origin, String message) {
        AuditContext auditContext = newContext(null, request, origin);
        auditContext.onAuthenticationFailed(message);
        return auditContext.auditId();
    }

    private AuditContext newContext(@Nullable Caller user, RequestInfo request, Supplier<RequestOrigin> origin) {
        if (this == NONE) {
            return AuditContext.NONE;
        }
        RequestAuditConfig config = SensitiveRequests.capAuditLevel(policy.evaluate(user, request), request);
        AuditMetrics.LEVEL_TOTAL.withLabels(config.level().toString()).inc();
        if (config.level() == AuditLevel.NONE) {
            return AuditContext.NONE;
        }
        RequestOrigin requestOrigin = origin.get();
        String id = requestOrigin.auditId().isEmpty() ? UUID.randomUUID().toString() : requestOrigin.auditId();
        AuditEvent.Request audited = new AuditEvent.Request(id, config, request, requestOrigin, user, clock.instant());
        if (user == null || request.isLongRunning()) {
            return new AuditContext(audited, clock, this::write, () -> {});
        }
        inFlightCount.incrementAndGet();
        return new AuditContext(audited, clock, this::write, inFlightCount::decrementAndGet);
    }

    private void write(AuditEvent event) {
        AuditMetrics.EVENTS_TOTAL.withLabels().inc();
        backends.forEach(backend -> backend.enqueue(event));
    }

    /**
     * Blocks until all events are written and sent. The last event of a request follows its response, so this first
     * waits briefly for the requests in flight.
     */
    @Override
    public void close() {
        long deadline = System.nanoTime() + SHUTDOWN_TIMEOUT.toNanos();
        while (inFlightCount.get() > 0 && deadline - System.nanoTime() > 0) {
            LockSupport.parkNanos(Duration.ofMillis(1).toNanos());
        }
        backends.forEach(BufferedBackend::close);
    }
}
