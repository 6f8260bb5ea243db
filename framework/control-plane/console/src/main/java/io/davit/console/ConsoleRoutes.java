package io.davit.console;

import io.davit.apiserver.request.Query;
import io.davit.apiserver.security.Authenticator;
import io.davit.apiserver.security.Frontend.Visit;
import io.davit.apiserver.security.Frontend.Visitor;
import io.davit.apiserver.status.Statuses;
import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;
import io.davit.model.json.Json;
import io.netty.handler.codec.http.HttpHeaderNames;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import tools.jackson.databind.node.ObjectNode;

/** Routes the requests under {@code /console/}, both on the API server's port and on a standalone port. */
final class ConsoleRoutes {

    static final String ROOT_PATH = "/console/";

    private static final Logger LOG = LoggerFactory.getLogger(ConsoleRoutes.class);
    private static final String SIGN_IN_CODE_HEADER = "Davit-Console-Code";
    private static final String QUERY_PATH_PREFIX = "ask/";

    /** Console queries bypass API Priority and Fairness, so they have their own concurrency limit. */
    private static final int MAX_CONCURRENT_QUERIES = 8;

    private static final Duration STREAM_CHECK_INTERVAL = Duration.ofSeconds(10);

    private final Assets assets = new Assets();
    private final Semaphore queryPermits = new Semaphore(MAX_CONCURRENT_QUERIES);
    private final SessionManager sessions;
    private final ExpiringSecretStore signInCodes;
    private final ServerKey serverKey;
    private final Backend backend;
    private final Optional<LoginRoutes> loginRoutes;

    /** The behavior that differs between the embedded and the standalone console. */
    interface Backend extends QueryHandler {

        /** Returns the information that the page needs before sign-in. */
        ObjectNode consoleInfo();

        /** Returns the user of the request's valid session. */
        Mono<Visitor> findSessionUser(Visit visit, Visitor sessionVisitor);

        default void onCodeRedeemed() {}
    }

    ConsoleRoutes(
            Backend backend,
            @Nullable IdentityProvider provider,
            List<Authenticator> authenticators,
            boolean secure,
            Duration codeLifetime,
            ConsoleStorage storage) {
        this.backend = backend;
        this.sessions = new SessionManager(storage, provider, authenticators, secure);
        this.serverKey = new ServerKey(storage.store());
        this.loginRoutes = Optional.ofNullable(provider).map(each -> new LoginRoutes(each, sessions, storage, secure));
        this.signInCodes = new ExpiringSecretStore(storage, "codes", codeLifetime);
    }

    SessionManager sessions() {
        return sessions;
    }

    /** Returns a one-time code that signs a browser in as this user. Blocks. */
    String createSignInCode(Session session) {
        String code = RandomSecrets.newSignInCode();
        signInCodes.add(RandomSecrets.normalizeSignInCode(code), session);
        return code;
    }

    /** Handles console requests and rejects cross-site requests. Returns null for a request to the Kubernetes API. */
    @Nullable
    Mono<Void> handle(Visit visit) {
        String target = visit.target();
        if (CsrfCheck.isForbidden(visit.request())) {
            return Responses.sendError(visit, new ApiException(Reason.FORBIDDEN, "cross-site requests are forbidden"));
        }
        if (!target.startsWith(ROOT_PATH)) {
            return target.equals("/console") ? Responses.redirect(visit, ROOT_PATH) : null;
        }
        return Mono.defer(() -> route(visit)).onErrorResume(failure -> reject(visit, failure));
    }

    /**
     * Sets the bearer token of a console request: the user's own token, so that its expiry and revocation apply, or
     * otherwise the session secret.
     *
     * @return the session's user; empty if the session does not exist
     */
    Mono<Visitor> applySessionToken(Visit visit, String secret) {
        return runBlocking(() -> sessions.findUser(secret))
                .flatMap(Mono::justOrEmpty)
                .doOnNext(user -> visit.request()
                        .requestHeaders()
                        .set(
                                HttpHeaderNames.AUTHORIZATION,
                                "Bearer " + (user.token().isEmpty() ? secret : user.token())));
    }

    private Mono<Void> route(Visit visit) {
        String[] parts = visit.target().substring(ROOT_PATH.length()).split("\\?", 2);
        String name = parts[0];
        Query query = Query.parse(parts.length > 1 ? parts[1] : "");
        String method = visit.request().method().name();
        if (method.equals("GET") && name.startsWith(QUERY_PATH_PREFIX)) {
            return handleQuery(visit, name.substring(QUERY_PATH_PREFIX.length()), query);
        }
        return switch (method + " " + name) {
            case "GET session" -> describeSession(visit).flatMap(description -> Responses.sendJson(visit, description));
            case "POST session" -> signIn(visit);
            case "DELETE session" -> signOut(visit);
            case "POST login" ->
                loginRoutes
                        .orElseThrow(Statuses::pathNotFound)
                        .startLogin(visit, query.booleanValue("silent"))
                        .flatMap(next -> Responses.sendJson(visit, next));
            case "POST " + LoginRoutes.CALLBACK_PATH ->
                loginRoutes
                        .orElseThrow(Statuses::pathNotFound)
                        .completeLogin(visit)
                        .flatMap(next -> Responses.sendJson(visit, next));
            case "POST code" -> issueSignInCode(visit);
            default -> {
                if (!method.equals("GET") && !method.equals("HEAD")) {
                    throw Statuses.methodNotAllowed();
                }
                boolean isPage = name.isEmpty() || name.equals(LoginRoutes.CALLBACK_PATH);
                yield runBlocking(
                                () -> assets.find(isPage ? "index.html" : name).orElseThrow(Statuses::pathNotFound))
                        .flatMap(asset -> Responses.sendAsset(visit, asset));
            }
        };
    }

    /** The page encrypts unsaved edits with {@code draftKey} when the session ends. Only the same user gets it again. */
    private Mono<ObjectNode> describeSession(Visit visit) {
        return findSessionUser(visit)
                .flatMap(user -> runBlocking(
                        () -> consoleInfo().put("signedIn", true).put("draftKey", serverKey.deriveFor(user.caller()))))
                .defaultIfEmpty(consoleInfo().put("signedIn", false))
                // A session outlasts an outage of its provider, and the page shows the error of each request.
                .onErrorReturn(
                        failure -> failure instanceof ApiException e && e.reason() == Reason.SERVICE_UNAVAILABLE,
                        consoleInfo().put("signedIn", true));
    }

    private ObjectNode consoleInfo() {
        ObjectNode description = backend.consoleInfo();
        loginRoutes.ifPresent(each -> description.put("provider", each.providerName()));
        return description;
    }

    private Mono<Void> signIn(Visit visit) {
        String code = visit.request().requestHeaders().get(SIGN_IN_CODE_HEADER);
        return (code == null ? authenticate(visit) : runBlocking(() -> redeemSignInCode(code)))
                .flatMap(session -> runBlocking(() -> sessions.create(visit, session)))
                .flatMap(session -> Responses.sendJson(visit, session));
    }

    private Session redeemSignInCode(String code) {
        Session session = signInCodes
                .consume(RandomSecrets.normalizeSignInCode(code))
                .orElseThrow(
                        () -> new ApiException(Reason.UNAUTHORIZED, "the code is invalid, already used or expired"));
        backend.onCodeRedeemed();
        return session;
    }

    private Mono<Void> signOut(Visit visit) {
        Mono<Optional<String>> next = runBlocking(() -> sessions.extractSecret(visit)
                .flatMap(secret -> sessions.invalidate(visit, secret))
                .map(Session::tokens)
                .flatMap(tokens -> loginRoutes.flatMap(each -> each.endSession(visit, tokens))));
        return next.flatMap(location -> Responses.sendJson(
                visit,
                location.isEmpty() ? Statuses.success(null) : Json.object().put("location", location.get())));
    }

    private Mono<Void> issueSignInCode(Visit visit) {
        return authenticate(visit)
                .filter(session -> !session.dependsOnProxy())
                .switchIfEmpty(Mono.error(() -> new ApiException(
                        Reason.CONFLICT,
                        "the server cannot verify these credentials again, so it issues no code for them:"
                                + " open the console through the authenticating proxy, or use a token")))
                .flatMap(session -> runBlocking(() -> createSignInCode(session)))
                .flatMap(code -> Responses.sendJson(visit, Json.object().put("code", code)));
    }

    /**
     * Authenticates the request by its own credentials, not by a session: a session that could create another would
     * never expire.
     */
    private Mono<Session> authenticate(Visit visit) {
        return visit.visitor()
                .filter(visitor -> !SessionManager.isSessionSecret(visitor.token()))
                .switchIfEmpty(Mono.error(Statuses::unauthorized))
                .flatMap(visitor -> runBlocking(() -> sessions.sessionOf(visit, visitor)));
    }

    private Mono<Visitor> findSessionUser(Visit visit) {
        return Mono.justOrEmpty(sessions.extractSecret(visit)).flatMap(secret -> findSessionUser(visit, secret));
    }

    /** Returns the session's user; empty if there is no session or the credential that started it is no longer valid. */
    Mono<Visitor> findSessionUser(Visit visit, String secret) {
        return applySessionToken(visit, secret).flatMap(user -> backend.findSessionUser(visit, user));
    }

    /**
     * Keeps a watch, a log or a shell from outliving its session or its user's permission. Removing the permission is the
     * only way to lock out a user whose credential cannot be revoked.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // the close future is not needed
    void disconnectWhenAccessEnds(Visit visit, String secret) {
        visit.request()
                .withConnection(connection -> Mono.delay(STREAM_CHECK_INTERVAL)
                        .flatMap(unused -> findSessionUser(visit, secret))
                        .flatMap(unused -> visit.allowed())
                        .defaultIfEmpty(false)
                        .onErrorReturn(false)
                        .repeat()
                        .filter(isValid -> !isValid)
                        .next()
                        .takeUntilOther(connection.onTerminate().onErrorComplete())
                        .subscribe(unused -> connection.channel().close()));
    }

    private Mono<Void> handleQuery(Visit visit, String topic, Query query) {
        return findSessionUser(visit)
                .switchIfEmpty(Mono.error(Statuses::unauthorized))
                .flatMap(visitor -> runWithPermit(queryPermits, () -> backend.handle(topic, query, visitor)))
                .flatMap(response -> Responses.sendJson(visit, response));
    }

    /** Runs blocking work if a permit is available, and otherwise rejects the request. */
    static <T> Mono<T> runWithPermit(Semaphore permits, Callable<T> work) {
        return runBlocking(() -> {
            if (!permits.tryAcquire()) {
                throw new ApiException(Reason.TOO_MANY_REQUESTS, "Too many requests, please try again later.");
            }
            try {
                return work.call();
            } finally {
                permits.release();
            }
        });
    }

    static <T> Mono<T> runBlocking(Callable<T> work) {
        return Mono.fromCallable(work)
                .subscribeOn(Schedulers.fromExecutor(
                        task -> Thread.ofVirtual().name("console").start(task)));
    }

    private static Mono<Void> reject(Visit visit, Throwable failure) {
        if (visit.response().hasSentHeaders()) {
            return Mono.empty();
        }
        if (!(failure instanceof ApiException)) {
            LOG.error("console request failed", failure);
        }
        return Responses.sendError(visit, Statuses.toApiException(failure));
    }
}
