package io.davit.apiserver.security;

import io.davit.apiserver.review.Tokens;
import io.davit.registry.request.Caller;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks authenticators in order until one knows who has shown the credentials. One that fails knows nobody. */
public final class Authenticators implements Tokens, AutoCloseable {

    /** Instead of an answer that has to be waited for. */
    static final Identity LATER = Identity.of(Caller.of(""));

    private static final Logger LOG = LoggerFactory.getLogger(Authenticators.class);

    private final List<Authenticator> all;

    public Authenticators(List<Authenticator> all) {
        this.all = List.copyOf(all);
    }

    /** The client; null when nobody knows it, {@link #LATER} when {@link #await} has to find out. */
    @Nullable
    Identity ask(Credentials shown) {
        return ask(shown, false);
    }

    /** The client; null when nobody knows it. It may take some time. */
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

    /** Ends what authenticators do beside answering. */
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
