package io.davit.apiserver.review;

import io.davit.registry.request.Caller;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Whom bearer tokens belong to. */
@FunctionalInterface
public interface Tokens {

    /**
     * The owner; null when nobody knows the token, or it is for none of the audiences.
     *
     * @param audiences whom the token is shown to; empty for this server
     * @param rejections receives the reason of each authenticator that recognizes the token and rejects it
     */
    @Nullable
    Owner owner(String token, List<String> audiences, Consumer<String> rejections);

    /**
     * Whom a token stands for.
     *
     * @param audiences those of the ones asked for that it is meant for
     */
    record Owner(Caller caller, List<String> audiences) {}
}
