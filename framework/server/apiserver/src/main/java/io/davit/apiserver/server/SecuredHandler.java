package io.davit.apiserver.server;

import java.util.List;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpStatus;
import org.springframework.http.server.reactive.HttpHandler;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.security.web.server.SecurityWebFilterChain;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import org.springframework.web.server.WebHandler;
import reactor.core.publisher.Mono;

/**
 * Passes every request through the security filter chain to the handler.
 *
 * <p>One chain applies to all requests, so its filters are resolved once. Spring Security's per-request chain matching
 * and Spring's exchange adapter would together cost more than serving a GET.
 *
 * <p>{@code WebFilter} beans therefore do not see API requests. Add a filter to the security chain instead.
 */
public final class SecuredHandler implements HttpHandler {

    private static final Logger LOG = LoggerFactory.getLogger(SecuredHandler.class);

    private final WebFilterChain filterChain;

    public SecuredHandler(SecurityWebFilterChain security, WebHandler handler) {
        List<WebFilter> filters =
                Objects.requireNonNull(security.getWebFilters().collectList().block());
        WebFilterChain chain = handler::handle;
        for (WebFilter filter : filters.reversed()) {
            WebFilterChain next = chain;
            chain = exchange -> filter.filter(exchange, next);
        }
        this.filterChain = chain;
    }

    @Override
    public Mono<Void> handle(ServerHttpRequest request, ServerHttpResponse response) {
        ServerWebExchange exchange = new MinimalWebExchange(request, response);
        try {
            return filterChain.filter(exchange);
        } catch (RuntimeException e) {
            LOG.error("request failed before it was read method={}", request.getMethod(), e);
            response.setStatusCode(HttpStatus.INTERNAL_SERVER_ERROR);
            return response.setComplete();
        }
    }
}
