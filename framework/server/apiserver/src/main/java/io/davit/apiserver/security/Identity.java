package io.davit.apiserver.security;

import io.davit.registry.request.Caller;
import io.davit.registry.subresource.TokenRequests;
import java.util.ArrayList;
import java.util.List;

/**
 * Whom credentials stand for.
 *
 * @param caller also in {@code system:authenticated}, unless in {@code system:unauthenticated}
 * @param audiences the servers that may accept the credentials
 */
public record Identity(Caller caller, List<String> audiences) {

    /** This server, as tokens call it. */
    static final List<String> HERE = List.of(TokenRequests.API_SERVER);

    static final String UNAUTHENTICATED = "system:unauthenticated";
    private static final String AUTHENTICATED = "system:authenticated";

    public Identity {
        caller = complete(caller);
        audiences = List.copyOf(audiences);
    }

    /** Somebody whom this server may let in, and no other. */
    public static Identity of(Caller caller) {
        return new Identity(caller, HERE);
    }

    /** Those of the audiences that may accept the credentials. */
    List<String> among(List<String> wanted) {
        return wanted.equals(audiences)
                ? audiences
                : wanted.stream().filter(audiences::contains).toList();
    }

    private static Caller complete(Caller caller) {
        if (caller.groups().contains(AUTHENTICATED) || caller.groups().contains(UNAUTHENTICATED)) {
            return caller;
        }
        List<String> groups = new ArrayList<>(caller.groups());
        groups.add(AUTHENTICATED);
        return new Caller(caller.name(), caller.uid(), groups, caller.extra());
    }
}
