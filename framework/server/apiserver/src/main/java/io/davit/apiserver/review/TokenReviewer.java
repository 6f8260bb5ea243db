package io.davit.apiserver.review;

import io.davit.registry.request.Caller;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Authenticates bearer tokens for TokenReviews. */
@FunctionalInterface
public interface TokenReviewer {

    /**
     * Returns the token's user, or null if the token is unknown or not valid for any of the audiences.
     *
     * @param audiences the expected audiences; empty for this server
     * @param rejections receives the reason of each authenticator that recognizes the token and rejects it
     */
    @Nullable
    TokenUser review(String token, List<String> audiences, Consumer<String> rejections);

    /**
     * The user of a token.
     *
     * @param audiences the requested audiences for which the token is valid
     */
    record TokenUser(Caller caller, List<String> audiences) {}
}
