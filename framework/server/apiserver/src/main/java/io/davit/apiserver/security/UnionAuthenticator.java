package io.davit.apiserver.security;

import io.davit.apiserver.review.TokenReviewer;
import io.davit.registry.request.Caller;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tries authenticators in order until one succeeds. An authenticator that throws is treated as not recognizing the
 * credentials.
 */
public final class UnionAuthenticator implements TokenReviewer, AutoCloseable {

    /** A sentinel for a result that requires blocking. */
    static final Identity WOULD_BLOCK = Identity.of(Caller.of(""));

    private static final Logger LOG = LoggerFactory.getLogger(UnionAuthenticator.class);

    private final List<Authenticator> authenticators;

    public UnionAuthenticator(List<Authenticator> authenticators) {
        this.authenticators = List.copyOf(authenticators);
    }

    /** Authenticates without blocking. Returns null on failure, or {@link #WOULD_BLOCK} if {@link #authenticateBlocking} must be used. */
    @Nullable
    Identity tryAuthenticate(Credentials credentials) {
        return tryAuthenticate(credentials, false);
    }

    /** Authenticates, blocking if necessary. Returns null on failure. */
    @Nullable
    Identity authenticateBlocking(Credentials credentials) {
        return tryAuthenticate(credentials, true);
    }

    @Override
    public @Nullable TokenUser review(String token, List<String> audiences, Consumer<String> rejections) {
        List<String> expectedAudiences = audiences.isEmpty() ? Identity.SERVER_AUDIENCES : audiences;
        Identity identity = authenticateBlocking(Credentials.forTokenReview(token, expectedAudiences, rejections));
        return identity == null
                ? null
                : new TokenUser(identity.caller(), identity.matchingAudiences(expectedAudiences));
    }

    /** Stops the authenticators' background tasks. */
    @Override
    public void close() throws Exception {
        for (Authenticator each : authenticators) {
            if (each instanceof AutoCloseable closeable) {
                closeable.close();
            }
        }
    }

    private @Nullable Identity tryAuthenticate(Credentials credentials, boolean mayBlock) {
        for (Authenticator each : authenticators) {
            try {
                if (!mayBlock && each.waits(credentials)) {
                    return WOULD_BLOCK;
                }
                Identity identity = each.identify(credentials);
                if (identity != null
                        && !identity.matchingAudiences(credentials.audiences()).isEmpty()) {
                    return identity;
                }
            } catch (RuntimeException e) {
                LOG.warn(
                        "authentication failed authenticator={} reason={}",
                        each.getClass().getSimpleName(),
                        e.toString());
            }
        }
        return null;
    }
}
