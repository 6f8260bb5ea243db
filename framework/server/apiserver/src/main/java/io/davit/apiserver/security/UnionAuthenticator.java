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
    static final Identity LATER = Identity.of(Caller.of(""));

    private static final Logger LOG = LoggerFactory.getLogger(UnionAuthenticator.class);

    private final List<Authenticator> all;

    public UnionAuthenticator(List<Authenticator> all) {
        this.all = List.copyOf(all);
    }

    /** Authenticates without blocking. Returns null on failure, or {@link #LATER} if {@link #await} must be used. */
    @Nullable
    Identity ask(Credentials shown) {
        return ask(shown, false);
    }

    /** Authenticates, blocking if necessary. Returns null on failure. */
    @Nullable
    Identity await(Credentials shown) {
        return ask(shown, true);
    }

    @Override
    public @Nullable Owner owner(String token, List<String> audiences, Consumer<String> rejections) {
        List<String> wanted = audiences.isEmpty() ? Identity.HERE : audiences;
        Identity found = await(Credentials.token(token, wanted, rejections));
        return found == null ? null : new Owner(found.caller(), found.among(wanted));
    }

    /** Stops the authenticators' background tasks. */
    @Override
    public void close() throws Exception {
        for (Authenticator each : all) {
            if (each instanceof AutoCloseable open) {
                open.close();
            }
        }
    }

    private @Nullable Identity ask(Credentials shown, boolean patient) {
        for (Authenticator each : all) {
            try {
                if (!patient && each.waits(shown)) {
                    return LATER;
                }
                Identity found = each.identify(shown);
                if (found != null && !found.among(shown.audiences()).isEmpty()) {
                    return found;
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
