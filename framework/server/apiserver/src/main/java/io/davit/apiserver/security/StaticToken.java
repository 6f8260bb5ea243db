package io.davit.apiserver.security;

import io.davit.registry.request.Caller;

/** A static bearer token and its user, as in a line of a token file. The token is never logged. */
public record StaticToken(String token, Caller caller) {

    @Override
    public String toString() {
        return "StaticToken[" + caller.name() + "]";
    }
}
