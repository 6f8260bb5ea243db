package io.davit.apiserver.security;

import io.davit.apiserver.account.ServiceAccountToken;
import io.davit.apiserver.local.LocalRequest;
import io.davit.pki.Authorities;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http2.Http2StreamChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.Attribute;
import io.netty.util.AttributeKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import reactor.netty.Connection;

/**
 * Caches authentication data per connection: the certificate of the TLS session and the bearer token of the latest
 * request.
 *
 * <p>Only derived values are cached (the certificate's user and the token's digest), and only while their source is
 * unchanged. The token is still authenticated on every request. The cache avoids querying the session for a missing
 * certificate, which throws an exception with a deep stack trace.
 */
final class ClientConnection {

    private static final AttributeKey<ClientConnection> ATTRIBUTE_KEY =
            AttributeKey.valueOf(ClientConnection.class, "shown");

    private final @Nullable SSLSession session;
    private final List<X509Certificate> certificateChain;
    private final @Nullable X509Certificate certificate;
    private final @Nullable Identity certificateIdentity;
    private final long certificateExpiryMillis;
    private String lastToken = "";
    private String lastTokenDigest = "";
    private String lastServiceAccountJwt = "";
    private @Nullable ServiceAccountToken serviceAccountToken;
    private final Map<List<X509Certificate>, Boolean> chainValidByCaBundle = new HashMap<>();

    private ClientConnection(@Nullable SSLSession session) {
        this.session = session;
        this.certificateChain = readPeerCertificates(session);
        this.certificate = certificateChain.isEmpty() ? null : certificateChain.getFirst();
        this.certificateIdentity = certificate == null ? null : X509Authenticator.identityOf(certificate);
        this.certificateExpiryMillis =
                certificate == null ? 0 : certificate.getNotAfter().toInstant().toEpochMilli();
    }

    /**
     * Returns the data of the request's connection, or null for an in-process request. Must be called on the
     * connection's event loop.
     */
    static @Nullable ClientConnection of(ServerHttpRequest request) {
        if (request instanceof LocalRequest) {
            return null;
        }
        Connection connection = ServerHttpRequestDecorator.getNativeRequest(request);
        // each HTTP/2 stream is a child channel of the connection
        Channel channel =
                connection.channel() instanceof Http2StreamChannel stream ? stream.parent() : connection.channel();
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        SSLSession session = tls == null ? null : tls.engine().getSession();
        Attribute<ClientConnection> attribute = channel.attr(ATTRIBUTE_KEY);
        ClientConnection existing = attribute.get();
        if (existing == null || !existing.hasSession(session)) {
            existing = new ClientConnection(session);
            attribute.set(existing);
        }
        return existing;
    }

    @SuppressWarnings("ReferenceEquality") // an equal session may have a different certificate
    private boolean hasSession(@Nullable SSLSession currentSession) {
        return session == currentSession;
    }

    /** Returns the event loop that serves the request. */
    static EventLoop eventLoop(ServerHttpRequest request) {
        if (request instanceof LocalRequest local) {
            return local.eventLoop();
        }
        Connection connection = ServerHttpRequestDecorator.getNativeRequest(request);
        return connection.channel().eventLoop();
    }

    /** The client certificate; null when there is none. */
    @Nullable
    X509Certificate certificate() {
        return certificate;
    }

    /** Returns the identity in the client certificate, or null. */
    @Nullable
    Identity certificateIdentity() {
        return certificateIdentity;
    }

    /** Returns the remaining validity of the client certificate in seconds; negative if it has expired. */
    long secondsUntilCertificateExpiry() {
        return (certificateExpiryMillis - System.currentTimeMillis()) / 1000;
    }

    /** Returns whether one of the CAs signed the certificate for client authentication. */
    synchronized boolean isSignedBy(List<X509Certificate> caCertificates) {
        return !certificateChain.isEmpty() && chainValidByCaBundle.computeIfAbsent(caCertificates, this::verifyChain);
    }

    private boolean verifyChain(List<X509Certificate> caCertificates) {
        try {
            Authorities.trusting(caCertificates)
                    .checkClientTrusted(
                            certificateChain.toArray(X509Certificate[]::new),
                            certificateChain.getFirst().getPublicKey().getAlgorithm());
            return true;
        } catch (CertificateException e) {
            return false;
        }
    }

    /** The digest of a token. */
    synchronized String tokenDigest(String presented) {
        if (!presented.equals(lastToken)) {
            lastTokenDigest = StaticTokenAuthenticator.digest(presented);
            lastToken = presented;
        }
        return lastTokenDigest;
    }

    /** Returns the claims of a service account token, verifying its signature only once. */
    synchronized @Nullable ServiceAccountToken parseServiceAccountToken(
            String presented, Function<String, @Nullable ServiceAccountToken> reader) {
        if (!presented.equals(lastServiceAccountJwt)) {
            serviceAccountToken = reader.apply(presented);
            lastServiceAccountJwt = presented;
        }
        return serviceAccountToken;
    }

    private static List<X509Certificate> readPeerCertificates(@Nullable SSLSession session) {
        if (session == null) {
            return List.of();
        }
        try {
            return Arrays.stream(session.getPeerCertificates())
                    .map(X509Certificate.class::cast)
                    .toList();
        } catch (SSLPeerUnverifiedException e) {
            // the client presented no certificate
            return List.of();
        }
    }
}
