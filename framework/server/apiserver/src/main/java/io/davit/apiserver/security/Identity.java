package io.davit.apiserver.security;

import io.davit.registry.request.Caller;
import io.davit.registry.subresource.TokenSubresource;
import java.util.ArrayList;
import java.util.List;

/**
 * The result of a successful authentication.
 *
 * @param caller the user, who is added to {@code system:authenticated} unless in {@code system:unauthenticated}
 * @param audiences the audiences for which the credentials are valid
 */
public record Identity(Caller caller, List<String> audiences) {

    /** The audience of this server. */
    static final List<String> SERVER_AUDIENCES = List.of(TokenSubresource.API_SERVER_AUDIENCE);

    static final String UNAUTHENTICATED_GROUP = "system:unauthenticated";
    private static final String AUTHENTICATED_GROUP = "system:authenticated";

    public Identity {
        caller = withAuthenticatedGroup(caller);
        audiences = List.copyOf(audiences);
    }

    /** Creates an identity that is only valid for this server. */
    public static Identity of(Caller caller) {
        return new Identity(caller, SERVER_AUDIENCES);
    }

    /** Returns those of the given audiences for which the credentials are valid. */
    List<String> matchingAudiences(List<String> requested) {
        return requested.equals(audiences)
                ? audiences
                : requested.stream().filter(audiences::contains).toList();
    }

    private static Caller withAuthenticatedGroup(Caller caller) {
        if (caller.groups().contains(AUTHENTICATED_GROUP) || caller.groups().contains(UNAUTHENTICATED_GROUP)) {
            return caller;
        }
        List<String> groups = new ArrayList<>(caller.groups());
        groups.add(AUTHENTICATED_GROUP);
        return new Caller(caller.name(), caller.uid(), groups, caller.extra());
    }
}
