package io.davit.apiserver.security;

import io.davit.apiserver.endpoint.ApiRequest;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.server.reactive.ServerHttpRequest;

/** What a client shows of itself with a request. It is never logged. */
public final class Credentials {

    private static final String BEARER = "bearer ";

    private final @Nullable ClientConnection connection;
    private final HttpHeaders headers;
    private final String path;
    private final String token;
    private final List<String> audiences;
    private final Consumer<String> rejections;

    private Credentials(
            @Nullable ClientConnection connection,
            HttpHeaders headers,
            String path,
            String token,
            List<String> audiences,
            Consumer<String> rejections) {
        this.connection = connection;
        this.headers = headers;
        this.path = path;
        this.token = token;
        this.audiences = audiences;
        this.rejections = rejections;
    }

    static Credentials of(ApiRequest request) {
        ServerHttpRequest http = request.exchange().getRequest();
        return new Credentials(
                ClientConnection.of(http),
                http.getHeaders(),
                request.info().path(),
                bearer(request.authorization()),
                Identity.HERE,
                _ -> {});
    }

    /** A token alone, which somebody asks about. */
    static Credentials token(String token, List<String> audiences, Consumer<String> rejections) {
        return new Credentials(null, new HttpHeaders(), "", bearer(BEARER + token), audiences, rejections);
    }

    /** The client's certificate, which an authority of this server has signed; null when it has shown none. */
    public @Nullable X509Certificate certificate() {
        return connection == null ? null : connection.certificate();
    }

    /** The bearer token; empty when there is none. */
    public String token() {
        return token;
    }

    /** The headers of the request, not to be changed. There are none when somebody asks whose a token is. */
    public HttpHeaders headers() {
        return headers;
    }

    /** What is asked for, without the query. */
    public String path() {
        return path;
    }

    /** Whom the credentials are shown to: this server, or those that a {@code TokenReview} names. */
    public List<String> audiences() {
        return audiences;
    }

    /** What is remembered of the client; null for a local request, and when somebody asks whose a token is. */
    @Nullable
    ClientConnection connection() {
        return connection;
    }

    /** Records why an authenticator rejected the token, for the status of a {@code TokenReview}. */
    void reject(String reason) {
        rejections.accept(reason);
    }

    /** As in kube-apiserver, exactly one space follows the scheme, and the token ends at the next space. */
    private static String bearer(String authorization) {
        String header = authorization.strip();
        if (!header.regionMatches(true, 0, BEARER, 0, BEARER.length())) {
            return "";
        }
        int end = header.indexOf(' ', BEARER.length());
        return header.substring(BEARER.length(), end < 0 ? header.length() : end);
    }
}
