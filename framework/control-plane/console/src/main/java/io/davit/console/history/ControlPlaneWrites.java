package io.davit.console.history;

import io.davit.apiserver.security.StaticToken;
import io.davit.patch.diff.FieldManager;
import io.davit.rbac.User;
import io.davit.registry.request.Caller;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Recognizes the writes of controllers. Any other write may be a user's, even with the token of a service account. */
final class ControlPlaneWrites {

    /** Those of Kubernetes, which may also run in other processes. */
    private static final Set<String> COMPONENT_USERS = Set.of(
            Caller.SYSTEM.name(),
            "system:kube-aggregator",
            "system:kube-controller-manager",
            "system:kube-proxy",
            "system:kube-scheduler");

    private static final Set<String> COMPONENT_MANAGERS =
            Set.of("kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubelet");

    private final Set<String> ownUsers;

    /** @param tokens include those of the controllers and operators in the server's process */
    ControlPlaneWrites(List<StaticToken> tokens) {
        this.ownUsers = tokens.stream()
                .filter(StaticToken::inProcess)
                .map(token -> token.caller().name())
                .collect(Collectors.toSet());
    }

    /** The history has only names. Kubernetes defines the form of those of nodes and service accounts. */
    boolean isControllerUser(String user) {
        return ownUsers.contains(user) || COMPONENT_USERS.contains(user) || user.startsWith(User.NODE);
    }

    /**
     * Decides by the field manager where the user does not: a service account may be an operator's, and the user of an
     * earlier run or of another server is unknown.
     */
    static boolean isControllerManager(@Nullable String user, @Nullable FieldManager manager) {
        return (user == null || user.startsWith("system:serviceaccount:"))
                && manager != null
                && (manager.subresource().equals("status") || COMPONENT_MANAGERS.contains(manager.manager()));
    }
}
