package io.davit.rbac;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The RBAC authorizer. Members of {@code system:masters} are always allowed.
 *
 * <p>Roles and bindings are added incrementally in any order, and decisions use the current state. A decision reads
 * only the bindings of the user and the user's groups, and only the rules for the requested resource.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/rbac/">Using RBAC Authorization</a>
 */
public final class RoleAuthorizer implements Authorizer {

    /** The superuser group, which bypasses RBAC. */
    public static final String ADMINISTRATORS = "system:masters";

    /** The decision for members of the superuser group. */
    public static final Decision WITHOUT_A_RULE = new Decision.Allow("");

    private static final String ALL_NAMESPACES = "";

    private final Map<RoleRef, Role> roles = new ConcurrentHashMap<>();
    private final Map<String, Map<String, Binding>> bindingsByNamespace = new ConcurrentHashMap<>();
    private final Map<String, GrantIndex> grantsByNamespace = new ConcurrentHashMap<>();

    /** Adds or updates a role. */
    public void role(RoleRef role, List<Rule> rules) {
        roles.put(role, new Role(rules));
    }

    public void withoutRole(RoleRef role) {
        roles.remove(role);
    }

    /** Adds or updates a binding. */
    public synchronized void binding(Binding binding) {
        replaceBinding(binding.namespace(), binding.name(), binding);
    }

    public synchronized void withoutBinding(String namespace, String name) {
        replaceBinding(namespace, name, null);
    }

    private void replaceBinding(String namespace, String name, @Nullable Binding replacement) {
        Map<String, Binding> existing =
                bindingsByNamespace.computeIfAbsent(namespace, any -> new ConcurrentHashMap<>());
        Binding before = replacement == null ? existing.remove(name) : existing.put(name, replacement);
        grantsByNamespace.computeIfAbsent(namespace, any -> new GrantIndex()).replace(before, replacement);
        if (existing.isEmpty()) {
            bindingsByNamespace.remove(namespace);
            grantsByNamespace.remove(namespace);
        }
    }

    @Override
    public Decision decide(User user, Action action) {
        if (isAdministrator(user)) {
            return WITHOUT_A_RULE;
        }
        Grant grant = findGrant(ALL_NAMESPACES, user, action);
        String namespace = action instanceof Action.OnResource on ? on.namespace() : ALL_NAMESPACES;
        if (grant == null && !namespace.isEmpty()) {
            grant = findGrant(namespace, user, action);
        }
        if (grant != null) {
            return grant.decision();
        }
        String problem = missingRolesMessage(boundRoles(user, namespace));
        return new Decision.Deny(problem.isEmpty() ? "" : "RBAC: " + problem);
    }

    /** Returns whether a role allows the action, regardless of its bindings. */
    public boolean allows(RoleRef role, Action action) {
        Role found = roles.get(role);
        return found != null && found.allows(action);
    }

    public static boolean isAdministrator(User user) {
        return user.groups().contains(ADMINISTRATORS);
    }

    private @Nullable Grant findGrant(String namespace, User user, Action action) {
        GrantIndex existing = grantsByNamespace.get(namespace);
        return existing == null
                ? null
                : existing.find(user, grant -> {
                    Role role = roles.get(grant.binding().role());
                    return role != null && role.allows(action);
                });
    }

    @Override
    public Rights rights(User user, String namespace) {
        Set<RoleRef> bound = boundRoles(user, namespace);
        List<Rule> rules = new ArrayList<>();
        for (RoleRef each : bound) {
            Role role = roles.get(each);
            if (role != null) {
                rules.addAll(role.rules());
            }
        }
        return new Rights(rules, missingRolesMessage(bound));
    }

    private Set<RoleRef> boundRoles(User user, String namespace) {
        Set<RoleRef> bound = new LinkedHashSet<>();
        for (String scope : namespace.isEmpty() ? List.of(ALL_NAMESPACES) : List.of(ALL_NAMESPACES, namespace)) {
            GrantIndex existing = grantsByNamespace.get(scope);
            if (existing != null) {
                existing.find(user, grant -> {
                    bound.add(grant.binding().role());
                    return false;
                });
            }
        }
        return bound;
    }

    /** Returns an error message that lists the roles which do not exist. */
    private String missingRolesMessage(Set<RoleRef> bound) {
        List<String> missing = bound.stream()
                .filter(each -> !roles.containsKey(each))
                .map(RoleRef::notFoundMessage)
                .toList();
        String all = String.join(", ", missing);
        return missing.size() > 1 ? "[" + all + "]" : all;
    }

    /** Returns the rules of a role, or null if it does not exist. */
    public @Nullable List<Rule> rules(RoleRef role) {
        Role found = roles.get(role);
        return found == null ? null : found.rules();
    }
}
