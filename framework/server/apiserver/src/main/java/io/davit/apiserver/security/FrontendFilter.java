package io.davit.apiserver.security;

import io.davit.apiserver.endpoint.ApiRequest;
import io.davit.apiserver.endpoint.Responses;
import io.davit.apiserver.local.LocalRequest;
import io.davit.apiserver.security.Frontend.Visit;
import io.davit.apiserver.security.Frontend.Visitor;
import io.davit.apiserver.status.Statuses;
import io.davit.rbac.Action;
import io.davit.rbac.Authorizer;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import org.springframework.http.server.reactive.ServerHttpResponseDecorator;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.netty.http.server.HttpServerRequest;

/** Offers each request from the network to a {@link Frontend}, before the {@link SecurityFilter}. */
public final class FrontendFilter implements WebFilter {

    private final Frontend frontend;
    private final UnionAuthenticator authenticator;
    private final Authorizer authorizer;
    private final Duration requestTimeout;

    /**
     * @param requestTimeout the server's request timeout
     */
    public FrontendFilter(
            Frontend frontend, UnionAuthenticator authenticator, Authorizer authorizer, Duration requestTimeout) {
        this.frontend = frontend;
        this.authenticator = authenticator;
        this.authorizer = authorizer;
        this.requestTimeout = requestTimeout;
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
        if (exchange.getRequest() instanceof LocalRequest) {
            return chain.filter(exchange);
        }
        HttpServerRequest request = ServerHttpRequestDecorator.getNativeRequest(exchange.getRequest());
        Visit frontendExchange = new Visit(
                request.requestHeaders().get(ApiRequest.RAW_REQUEST_URI_HEADER, ""),
                request,
                ServerHttpResponseDecorator.getNativeResponse(exchange.getResponse()),
                Mono.defer(() -> authenticate(exchange)),
                Mono.defer(() -> authorize(exchange)));
        Mono<Void> response = frontend.answer(frontendExchange);
        if (response != null) {
            return response;
        }
        Mono<Void> preparation = frontend.beforeApiRequest(frontendExchange);
        if (preparation == null) {
            return chain.filter(exchange);
        }
        return preparation
                .publishOn(Schedulers.fromExecutorService(ClientConnection.eventLoop(exchange.getRequest())))
                .thenReturn(true)
                .onErrorResume(failure -> Responses.writeError(exchange, Statuses.toApiException(failure))
                        .then(Mono.empty()))
                .flatMap(unused -> chain.filter(exchange));
    }

    private Mono<Visitor> authenticate(ServerWebExchange exchange) {
        Credentials credentials = Credentials.of(ApiRequest.parse(exchange, requestTimeout));
        return Mono.fromCallable(() -> toAuthenticatedClient(credentials))
                .subscribeOn(SecurityFilter.BLOCKING_SCHEDULER);
    }

    private Mono<Boolean> authorize(ServerWebExchange exchange) {
        Action action = ApiRequest.parse(exchange, requestTimeout).info().toAction();
        return authenticate(exchange)
                .publishOn(SecurityFilter.BLOCKING_SCHEDULER)
                .map(visitor ->
                        new Impersonation(authorizer).resolveCaller(visitor.caller(), exchange.getRequest(), action))
                .map(caller -> authorizer.decide(caller, action).allowed())
                .defaultIfEmpty(false);
    }

    private @Nullable Visitor toAuthenticatedClient(Credentials credentials) {
        Identity identity = authenticator.authenticateBlocking(credentials);
        if (identity == null || identity.caller().groups().contains(Identity.UNAUTHENTICATED_GROUP)) {
            return null;
        }
        X509Certificate certificate = credentials.certificate();
        boolean isCertified = certificate != null && identity.equals(X509Authenticator.identityOf(certificate));
        return new Visitor(
                identity.caller(),
                credentials.token(),
                isCertified ? Objects.requireNonNull(certificate).getNotAfter().toInstant() : Instant.MAX);
    }
}
