package io.davit.apiserver.endpoint;

import io.davit.apiserver.audit.AuditContext;
import io.davit.apiserver.flowcontrol.Seat;
import io.davit.apiserver.metrics.RequestObservation;
import io.davit.apiserver.negotiation.ContentNegotiator;
import io.davit.apiserver.request.Query;
import io.davit.apiserver.request.RequestInfo;
import io.davit.apiserver.request.RequestTimeout;
import io.davit.registry.request.Caller;
import io.davit.registry.request.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.web.server.ServerWebExchange;

/** A request in progress: its parsed attributes, its user, and the warnings collected for its response. */
public record ApiRequest(
        ServerWebExchange exchange,
        String method,
        RequestInfo info,
        Query query,
        ContentNegotiator negotiation,
        Caller caller,
        List<String> warnings,
        RequestObservation observation,
        AuditContext auditContext,
        Seat seat,
        Deadline deadline) {

    /** The internal header that carries the raw request target. */
    public static final String RAW_REQUEST_URI_HEADER = "davit-request-target";

    static final String EXCHANGE_ATTRIBUTE = ApiRequest.class.getName();

    /**
     * Parses the exchange's request. The security filter calls this once.
     *
     * @param timeout the server's request timeout
     */
    public static ApiRequest parse(ServerWebExchange exchange, Duration timeout) {
        HttpHeaders headers = exchange.getRequest().getHeaders();
        String target = nullToEmpty(headers.getFirst(RAW_REQUEST_URI_HEADER));
        int queryStart = target.indexOf('?');
        Query query = Query.parse(queryStart < 0 ? "" : target.substring(queryStart + 1));
        String method = exchange.getRequest().getMethod().name();
        RequestInfo info = RequestInfo.parse(method, queryStart < 0 ? target : target.substring(0, queryStart), query);
        ContentNegotiator negotiation = new ContentNegotiator(
                nullToEmpty(headers.getFirst(HttpHeaders.ACCEPT)),
                nullToEmpty(headers.getFirst(HttpHeaders.USER_AGENT)),
                query);
        return new ApiRequest(
                exchange,
                method,
                info,
                query,
                negotiation,
                Caller.of("", ""),
                Collections.synchronizedList(new ArrayList<>()),
                new RequestObservation(),
                AuditContext.NONE,
                Seat.NONE,
                RequestTimeout.deadlineFor(info, query, timeout));
    }

    /** Returns the request that the security filter parsed and authorized. */
    static ApiRequest fromExchange(ServerWebExchange exchange) {
        ApiRequest request = exchange.getAttribute(EXCHANGE_ATTRIBUTE);
        if (request == null) {
            throw new IllegalStateException("the request has not passed the security filter");
        }
        return request;
    }

    /** Returns a copy for a resource that has no protobuf encoding. */
    ApiRequest withoutProtobuf() {
        return new ApiRequest(
                exchange,
                method,
                info,
                query,
                negotiation.withoutProtobuf(),
                caller,
                warnings,
                observation,
                auditContext,
                seat,
                deadline);
    }

    public ApiRequest withCaller(Caller authenticated) {
        return new ApiRequest(
                exchange,
                method,
                info,
                query,
                negotiation,
                authenticated,
                warnings,
                observation,
                auditContext,
                seat,
                deadline);
    }

    /** Returns a copy with the given audit context. */
    public ApiRequest withAuditContext(AuditContext newAuditContext) {
        return new ApiRequest(
                exchange,
                method,
                info,
                query,
                negotiation,
                caller,
                warnings,
                observation,
                newAuditContext,
                seat,
                deadline);
    }

    /** Returns a copy that holds the given seat. */
    public ApiRequest withSeat(Seat newSeat) {
        return new ApiRequest(
                exchange,
                method,
                info,
                query,
                negotiation,
                caller,
                warnings,
                observation,
                auditContext,
                newSeat,
                deadline);
    }

    /** Stores the request in the exchange, for the handler. */
    public void storeInExchange() {
        exchange.getAttributes().put(EXCHANGE_ATTRIBUTE, this);
    }

    /** The first {@code Authorization} header; empty when there is none. */
    public String authorizationHeader() {
        return header(HttpHeaders.AUTHORIZATION);
    }

    String header(String name) {
        return nullToEmpty(exchange.getRequest().getHeaders().getFirst(name));
    }

    private static String nullToEmpty(@Nullable String value) {
        return value == null ? "" : value;
    }
}
