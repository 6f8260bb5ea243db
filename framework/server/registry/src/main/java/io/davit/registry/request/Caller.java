package io.davit.registry.request;

import io.davit.rbac.User;
import java.util.List;
import java.util.Map;

/** The authenticated user of a request. */
public record Caller(String name, String uid, List<String> groups, Map<String, List<String>> extra) implements User {

    /** The server itself. */
    public static final Caller SYSTEM =
            new Caller("system:apiserver", "", List.of("system:masters", "system:authenticated"), Map.of());

    /** The group of the operators that run in the server's own process, such as those of a standalone application. */
    public static final String OWN_OPERATORS_GROUP = "system:serviceaccounts:davit-system";

    public Caller {
        groups = List.copyOf(groups);
        extra = Map.copyOf(extra);
    }

    public static Caller of(String name, String... groups) {
        return new Caller(name, "", List.of(groups), Map.of());
    }

    /** Returns the user of a service account, with the standard service account groups. */
    public static Caller serviceAccount(String namespace, String name) {
        return of(
                "system:serviceaccount:" + namespace + ":" + name,
                "system:serviceaccounts",
                "system:serviceaccounts:" + namespace,
                "system:authenticated");
    }
}
