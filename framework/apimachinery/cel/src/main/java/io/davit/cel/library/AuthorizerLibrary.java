package io.davit.cel.library;

import io.davit.cel.Authorizer;
import io.davit.cel.ResourceCheck;
import io.davit.cel.value.Opaque;

/**
 * The values of {@code authorizer} and {@code authorizer.requestResource}.
 *
 * @deprecated use {@link io.davit.cel.AuthorizerLibrary}
 */
@Deprecated
public final class AuthorizerLibrary {

    private AuthorizerLibrary() {}

    public static Opaque value(Authorizer authorizer) {
        return io.davit.cel.AuthorizerLibrary.value(authorizer);
    }

    public static Opaque value(ResourceCheck check) {
        return io.davit.cel.AuthorizerLibrary.value(check);
    }
}
