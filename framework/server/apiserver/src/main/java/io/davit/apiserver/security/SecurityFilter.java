package io.davit.apiserver.security;

import io.davit.apiserver.audit.Audit;
import io.davit.apiserver.audit.AuditContext;
import io.davit.apiserver.endpoint.ApiRequest;
import io.davit.apiserver.endpoint.RequestAuditing;
import io.davit.apiserver.endpoint.RequestMetricLabels;
import io.davit.apiserver.endpoint.Responses;
import io.davit.apiserver.flowcontrol.Flow;
import io.davit.apiserver.flowcontrol.FlowController;
import io.davit.apiserver.flowcontrol.Seat;
import io.davit.apiserver.replicas.ConsistentReads;
import io.davit.apiserver.status.Statuses;
import io.davit.apiserver.tracing.Tracing;
import io.davit.model.error.ApiException;
import io.davit.rbac.Action;
import io.davit.rbac.Authorizer;
import io.davit.rbac.Decision;
import io.davit.rbac.Refusal;
import io.davit.rbac.RoleAuthorizer;
import io.davit.registry.metrics.Metrics;
import io.davit.registry.request.Caller;
import io.davit.registry.request.Deadline;
import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.datapoints.GaugeDataPoint;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/**
 * Runs kube-apiserver's handler chain, in its order: request info, authentication, audit, impersonation, priority and
 * fairness, authorization. Each step sees the results of the earlier ones, and an error ends the chain.
 */
public final class SecurityFilter implements WebFilter {

    static final Scheduler BLOCKING_SCHEDULER = Schedulers.fromExecutor(
            task -> Thread.ofVirtual().name("authenticate").start(task));

    private static final GaugeDataPoint AUTHENTICATION_SUCCESSES =
            Metrics.AUTHENTICATION_ATTEMPTS.withLabels("success");
    private static final GaugeDataPoint AUTHENTICATION_FAILURES = Metrics.AUTHENTICATION_ATTEMPTS.withLabels("failure");
    private static final CounterDataPoint ALLOWED_REQUESTS = Metrics.AUTHORIZATION_ATTEMPTS.withLabels("allowed");
    private static final CounterDataPoint DENIED_REQUESTS = Metrics.AUTHORIZATION_ATTEMPTS.withLabels("no-opinion");

    private final ConsistentReads consistentReads;
    private final UnionAuthenticator authenticator;
    private final Audit audit;
    private final Impersonation impersonation;
    private final FlowController flowController;
    private final Authorizer authorizer;
    private final BooleanSupplier callsWebhooks;
    private final RequestMetricLabels metricLabels;
    private final Tracing tracing;

    /**
     * @param consistentReads delays requests until other servers' writes are visible
     * @param callsWebhooks whether the authorizer may block on a webhook
     */
    public SecurityFilter(
            ConsistentReads consistentReads,
            UnionAuthenticator authenticator,
            Audit audit,
            FlowController flowController,
            Authorizer authorizer,
            BooleanSupplier callsWebhooks,
            RequestMetricLabels metricLabels,
            Tracing tracing) {
        this.consistentReads = consistentReads;
        this.authenticator = authenticator;
        this.audit = audit;
        this.impersonation = new Impersonation(authorizer);
        this.flowController = flowController;
        this.authorizer = authorizer;
        this.callsWebhooks = callsWebhooks;
        this.metricLabels = metricLabels;
        this.tracing = tracing;
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
        ApiRequest request;
        try {
            request = ApiRequest.parse(exchange, flowController.requestTimeout());
        } catch (ApiException e) {
            return Responses.writeError(exchange, e);
        }
        return consistentReads.requiresCacheSync(request.info(), request.query())
                ? syncCacheAndAuthenticate(request, chain)
                : authenticate(request, chain);
    }

    /** Waits for other servers' writes first, because authentication and authorization depend on them. */
    private Mono<Void> syncCacheAndAuthenticate(ApiRequest request, WebFilterChain chain) {
        Scheduler eventLoop = eventLoopScheduler(request);
        return Mono.fromFuture(consistentReads.whenCacheSynced(), true)
                .publishOn(eventLoop)
                .timeout(
                        request.deadline().remaining(flowController.requestTimeout()),
                        Mono.error(Deadline::timeoutError),
                        eventLoop)
                .then(Mono.just(true))
                .onErrorResume(failure -> Responses.writeError(request.exchange(), Statuses.toApiException(failure))
                        .then(Mono.empty()))
                .flatMap(unused -> authenticate(request, chain));
    }

    private Mono<Void> authenticate(ApiRequest request, WebFilterChain chain) {
        Credentials credentials = Credentials.of(request);
        Identity identity = authenticator.tryAuthenticate(credentials);
        return UnionAuthenticator.WOULD_BLOCK.equals(identity)
                ? authenticateAsync(request, credentials, chain)
                : handleAuthenticationResult(request, identity, chain);
    }

    /** Authenticates on another thread, then resumes on the event loop. */
    private Mono<Void> authenticateAsync(ApiRequest request, Credentials credentials, WebFilterChain chain) {
        return runBlocking(request, () -> Optional.ofNullable(authenticator.authenticateBlocking(credentials)))
                .flatMap(identity -> handleAuthenticationResult(request, identity.orElse(null), chain));
    }

    private static <T> Mono<T> runBlocking(ApiRequest request, Callable<T> task) {
        return Mono.fromCallable(task).subscribeOn(BLOCKING_SCHEDULER).publishOn(eventLoopScheduler(request));
    }

    private static Scheduler eventLoopScheduler(ApiRequest request) {
        return Schedulers.fromExecutorService(
                ClientConnection.eventLoop(request.exchange().getRequest()));
    }

    private Mono<Void> handleAuthenticationResult(
            ApiRequest request, @Nullable Identity identity, WebFilterChain chain) {
        (identity == null ? AUTHENTICATION_FAILURES : AUTHENTICATION_SUCCESSES).inc();
        if (identity == null) {
            return observeCompletion(request, rejectUnauthenticated(request));
        }
        request.observation()
                .attachSpan(tracing.startSpan(
                        request.method(),
                        request.info(),
                        request.exchange().getRequest().getHeaders(),
                        identity.caller()));
        ApiRequest audited = beginAudit(request, identity.caller());
        return observeCompletion(audited, authorizeAndServe(audited, identity.caller(), chain));
    }

    private Mono<Void> authorizeAndServe(ApiRequest request, Caller authenticated, WebFilterChain chain) {
        return continueIfAuthorized(
                request,
                authenticated,
                () -> impersonate(request, authenticated),
                impersonated -> withFlowControl(impersonated, seated -> {
                    return continueIfAuthorized(seated, seated.caller(), () -> authorize(seated), allowed -> {
                        allowed.storeInExchange();
                        return chain.filter(allowed.exchange());
                    });
                }));
    }

    /** Continues after authorization: immediately, or once the authorization webhooks have responded. */
    private Mono<Void> continueIfAuthorized(
            ApiRequest request, Caller caller, Supplier<ApiRequest> decision, Function<ApiRequest, Mono<Void>> next) {
        if (callsWebhooks.getAsBoolean() && !RoleAuthorizer.isAdministrator(caller)) {
            return runBlocking(request, decision::get)
                    .map(next)
                    .onErrorResume(ApiException.class, rejection -> Mono.just(reject(request, rejection)))
                    .flatMap(response -> response);
        }
        ApiRequest allowed;
        try {
            allowed = decision.get();
        } catch (ApiException e) {
            return reject(request, e);
        }
        return next.apply(allowed);
    }

    private Mono<Void> rejectUnauthenticated(ApiRequest request) {
        String id = audit.recordAuthenticationFailure(
                request.info(),
                () -> RequestAuditing.originOf(request),
                "Authentication failed, "
                        + (request.authorizationHeader().isEmpty() ? "no credentials provided" : "attempted: bearer"));
        setResponseHeader(request, "Audit-Id", id);
        return reject(request, Statuses.unauthorized());
    }

    private ApiRequest beginAudit(ApiRequest request, Caller authenticated) {
        AuditContext auditContext = audit.begin(authenticated, request.info(), () -> RequestAuditing.originOf(request));
        setResponseHeader(request, "Audit-Id", auditContext.auditId());
        return request.withAuditContext(auditContext);
    }

    private ApiRequest impersonate(ApiRequest request, Caller authenticated) {
        Caller caller = impersonation.resolveCaller(
                authenticated, request.exchange().getRequest(), request.info().toAction());
        if (!caller.equals(authenticated)) {
            request.auditContext().recordImpersonation(caller);
        }
        return request.withCaller(caller);
    }

    /** Serves the request once it has a seat: immediately, or later on the same thread. */
    private Mono<Void> withFlowControl(ApiRequest request, Function<ApiRequest, Mono<Void>> response) {
        if (request.info().isLongRunning() && !request.info().verb().equals("watch")) {
            return response.apply(request);
        }
        Flow flow = flowController.classify(request.caller(), request.info());
        setResponseHeader(request, "X-Kubernetes-PF-FlowSchema-UID", flow.flowSchemaUid());
        setResponseHeader(request, "X-Kubernetes-PF-PriorityLevel-UID", flow.priorityLevelUid());
        int width = flow.isExempt() ? 0 : flowController.estimateSeats(request.info());
        Seat seat = flow.tryAcquire(width);
        if (seat != null) {
            return serveWithSeat(request, seat, response);
        }
        return flow.awaitSeat(
                        request.caller(),
                        request.info(),
                        width,
                        ClientConnection.eventLoop(request.exchange().getRequest()))
                .map(queuedSeat -> serveWithSeat(request, queuedSeat, response))
                .onErrorResume(ApiException.class, rejection -> Mono.just(reject(request, rejection)))
                .flatMap(next -> next);
    }

    private static Mono<Void> serveWithSeat(ApiRequest request, Seat seat, Function<ApiRequest, Mono<Void>> response) {
        if (seat == Seat.NONE) {
            return response.apply(request);
        }
        try {
            return response.apply(request.withSeat(seat)).doFinally(any -> seat.release());
        } catch (RuntimeException e) {
            seat.release();
            throw e;
        }
    }

    private ApiRequest authorize(ApiRequest request) {
        request.deadline().throwIfExpired();
        Action action = request.info().toAction();
        Decision decision = authorizer.decide(request.caller(), action);
        (decision.allowed() ? ALLOWED_REQUESTS : DENIED_REQUESTS).inc();
        if (request.auditContext() != AuditContext.NONE) {
            request.auditContext().annotate("authorization.k8s.io/decision", decision.allowed() ? "allow" : "forbid");
            request.auditContext().annotate("authorization.k8s.io/reason", decision.reason());
        }
        if (decision instanceof Decision.Deny denied) {
            throw Refusal.of(request.caller(), action, denied);
        }
        return request;
    }

    private Mono<Void> reject(ApiRequest request, ApiException rejection) {
        metricLabels.recordRejection(request);
        return Responses.writeError(request, rejection);
    }

    /** Records metrics and the audit event, whatever the outcome. */
    private static Mono<Void> observeCompletion(ApiRequest request, Mono<Void> response) {
        return response.doFinally(any -> {
            HttpStatusCode code = request.exchange().getResponse().getStatusCode();
            request.observation().end(code);
            request.auditContext().complete(code == null ? HttpStatus.OK.value() : code.value());
        });
    }

    private static void setResponseHeader(ApiRequest request, String header, String value) {
        if (!value.isEmpty()) {
            HttpHeaders headers = request.exchange().getResponse().getHeaders();
            headers.set(header, value);
        }
    }
}
