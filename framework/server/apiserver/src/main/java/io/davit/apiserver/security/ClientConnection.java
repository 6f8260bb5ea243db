package io.davit.apiserver.security;

import io.davit.apiserver.account.AccountToken;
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
 * What the client at the other end of a connection shows of itself: the certificate of its TLS session, and the bearer token of its latest request.
 *
 * <p>Only what follows from these alone is kept, the certificate's user and the token's digest, and only as long as they stay the same. Whose the
 * token is, and whether it is anybody's, is asked with every request. Asking the session for a certificate that is not there costs an
 * exception with the stack of a whole request.
 */
final class ClientConnection {

    private static final AttributeKey<ClientConnection> KEY = AttributeKey.valueOf(ClientConnection.class, "shown");

    private final @Nullable SSLSession session;
    private final List<X509Certificate> chain;
    private final @Nullable X509Certificate certificate;
    private final @Nullable Identity certified;
    private final long expires;
    private String token = "";
    private String digest = "";
    private String read = "";
    private @Nullable AccountToken accountToken;
    private final Map<List<X509Certificate>, Boolean> signed = new HashMap<>();

    private ClientConnection(@Nullable SSLSession session) {
        this.session = session;
        this.chain = chain(session);
        this.certificate = chain.isEmpty() ? null : chain.getFirst();
        this.certified = certificate == null ? null : ClientCertificates.owner(certificate);
        this.expires =
                certificate == null ? 0 : certificate.getNotAfter().toInstant().toEpochMilli();
    }

    /** Those of the request's connection, on whose event loop this is asked; null for a request without a connection. */
    static @Nullable ClientConnection of(ServerHttpRequest request) {
        if (request instanceof LocalRequest) {
            return null;
        }
        Connection connection = ServerHttpRequestDecorator.getNativeRequest(request);
        // the streams of HTTP/2 are channels of their own
        Channel channel =
                connection.channel() instanceof Http2StreamChannel stream ? stream.parent() : connection.channel();
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        SSLSession session = tls == null ? null : tls.engine().getSession();
        Attribute<ClientConnection> kept = channel.attr(KEY);
        ClientConnection known = kept.get();
        if (known == null || !known.isOf(session)) {
            known = new ClientConnection(session);
            kept.set(known);
        }
        return known;
    }

    @SuppressWarnings("ReferenceEquality") // another session may be equal, and show another certificate
    private boolean isOf(@Nullable SSLSession now) {
        return session == now;
    }

    /** Where the request is answered. */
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

    /** Who the client certificate says it is; null when there is none. */
    @Nullable
    Identity certified() {
        return certified;
    }

    /** How long the client certificate is still valid; negative when it no longer is. */
    long secondsLeft() {
        return (expires - System.currentTimeMillis()) / 1000;
    }

    /** Whether one of the authorities has signed the certificate, for a client. */
    synchronized boolean isSignedBy(List<X509Certificate> authorities) {
        return !chain.isEmpty() && signed.computeIfAbsent(authorities, this::verify);
    }

    private boolean verify(List<X509Certificate> authorities) {
        try {
            Authorities.trusting(authorities)
                    .checkClientTrusted(
                            chain.toArray(X509Certificate[]::new),
                            chain.getFirst().getPublicKey().getAlgorithm());
            return true;
        } catch (CertificateException e) {
            return false;
        }
    }

    /** The digest of a token. */
    synchronized String digest(String shown) {
        if (!shown.equals(token)) {
            digest = StaticTokens.digest(shown);
            token = shown;
        }
        return digest;
    }

    /** What a service account's token says; its signature is verified once. */
    synchronized @Nullable AccountToken accountToken(String shown, Function<String, @Nullable AccountToken> reader) {
        if (!shown.equals(read)) {
            accountToken = reader.apply(shown);
            read = shown;
        }
        return accountToken;
    }

    private static List<X509Certificate> chain(@Nullable SSLSession session) {
        if (session == null) {
            return List.of();
        }
        try {
            return Arrays.stream(session.getPeerCertificates())
                    .map(X509Certificate.class::cast)
                    .toList();
        } catch (SSLPeerUnverifiedException e) {
            // the client has shown none
            return List.of();
        }
    }
}
