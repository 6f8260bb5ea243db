package io.davit.apiserver.security;

import io.davit.apiserver.endpoint.ApiRequest;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.server.reactive.ServerHttpRequest;

/** The credentials that a client presents with a request. They are never logged. */
public final class Credentials {

    private static final String BEARER_PREFIX = "bearer ";

    private final @Nullable ClientConnection connection;
    private final HttpHeaders headers;
    private final String path;
    private final String token;
    private final List<String> audiences;
    private final Consumer<String> rejectionConsumer;
    private boolean anonymousForbidden;

    private Credentials(
            @Nullable ClientConnection connection,
            HttpHeaders headers,
            String path,
            String token,
            List<String> audiences,
            Consumer<String> rejectionConsumer) {
        this.connection = connection;
        this.headers = headers;
        this.path = path;
        this.token = token;
        this.audiences = audiences;
        this.rejectionConsumer = rejectionConsumer;
    }

    static Credentials of(ApiRequest request) {
        ServerHttpRequest http = request.exchange().getRequest();
        return new Credentials(
                ClientConnection.of(http),
                http.getHeaders(),
                request.info().path(),
                parseBearerToken(request.authorizationHeader()),
                Identity.SERVER_AUDIENCES,
                unused -> {});
    }

    /** Creates credentials that consist of headers other than a bearer token. */
    static Credentials withoutConnection(String path, HttpHeaders headers) {
        return new Credentials(null, headers, path, "", Identity.SERVER_AUDIENCES, unused -> {});
    }

    /** Creates credentials for the token of a TokenReview. */
    static Credentials forTokenReview(String token, List<String> audiences, Consumer<String> rejections) {
        return new Credentials(
                null, new HttpHeaders(), "", parseBearerToken(BEARER_PREFIX + token), audiences, rejections);
    }

    /** Returns the client certificate, which a trusted CA has signed, or null if none was presented. */
    public @Nullable X509Certificate certificate() {
        return connection == null ? null : connection.certificate();
    }

    /** The bearer token; empty when there is none. */
    public String token() {
        return token;
    }

    /** Returns the request headers, which must not be modified. They are empty for a TokenReview. */
    public HttpHeaders headers() {
        return headers;
    }

    /** Returns the request path, without the query. */
    public String path() {
        return path;
    }

    /** Returns the expected audiences: this server, or those in a {@code TokenReview}. */
    public List<String> audiences() {
        return audiences;
    }

    /** Returns the per-connection cache, or null for an in-process request or a TokenReview. */
    @Nullable
    ClientConnection connection() {
        return connection;
    }

    /** Records why an authenticator rejected the token, for the status of a {@code TokenReview}. */
    void recordRejection(String reason) {
        rejectionConsumer.accept(reason);
    }

    /** Records that the request has other credentials than a token or a certificate, so it is not anonymous. */
    void forbidAnonymous() {
        anonymousForbidden = true;
    }

    /** Returns whether the request has no credentials that the server understands. */
    boolean isAnonymous() {
        return token.isEmpty() && certificate() == null && !anonymousForbidden;
    }

    /** As in kube-apiserver, exactly one space follows the scheme, and the token ends at the next space. */
    private static String parseBearerToken(String authorization) {
        String header = authorization.strip();
        if (!header.regionMatches(true, 0, BEARER_PREFIX, 0, BEARER_PREFIX.length())) {
            return "";
        }
        int end = header.indexOf(' ', BEARER_PREFIX.length());
        return header.substring(BEARER_PREFIX.length(), end < 0 ? header.length() : end);
    }
}
