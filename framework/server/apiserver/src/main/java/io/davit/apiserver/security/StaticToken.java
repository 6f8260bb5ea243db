package io.davit.apiserver.security;

import io.davit.registry.request.Caller;

/**
 * A static bearer token and its user, as in a line of a token file. The token is never logged.
 *
 * @param inProcess whether only a controller, node or operator in the server's own process has the token
 */
public record StaticToken(String token, Caller caller, boolean inProcess) {

    public StaticToken(String token, Caller caller) {
        this(token, caller, false);
    }

    public StaticToken asInProcess() {
        return new StaticToken(token, caller, true);
    }

    @Override
    public String toString() {
        return "StaticToken[" + caller.name() + "]";
    }
}
