package io.davit.generator.rbac;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespaced;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An RBAC rule that an operator needs for one resource.
 *
 * @param group the API group, empty for the core group
 * @param resource a resource or subresource, such as {@code pods/log}
 * @param names the resource names, or empty for all objects
 * @param verbs the verbs in conventional order
 * @param reasons what needs the rule, such as {@code WebPages.html}
 */
public record Permission(
        PermissionScope scope,
        String group,
        String resource,
        List<String> names,
        List<String> verbs,
        Set<String> reasons) {

    private static final List<String> VERB_ORDER =
            List.of("get", "list", "watch", "create", "update", "patch", "delete", "deletecollection");

    public Permission {
        verbs = verbs.stream()
                .distinct()
                .sorted(Comparator.comparingInt(Permission::verbIndex).thenComparing(Comparator.naturalOrder()))
                .toList();
        reasons = Collections.unmodifiableSet(new TreeSet<>(reasons));
    }

    private static int verbIndex(String verb) {
        return VERB_ORDER.contains(verb) ? VERB_ORDER.indexOf(verb) : VERB_ORDER.size();
    }

    /** Creates a rule for a kind, or for a subresource given with its leading slash. */
    static Permission forKind(Class<?> kind, String subresource, String reason, String... verbs) {
        return new Permission(
                Namespaced.class.isAssignableFrom(kind) ? PermissionScope.WATCHED : PermissionScope.CLUSTER,
                HasMetadata.getGroup(kind),
                HasMetadata.getPlural(kind) + subresource,
                List.of(),
                List.of(verbs),
                Set.of(reason));
    }

    /** Returns whether the rule is declared with {@code @RbacRule} rather than derived from a method. */
    public boolean isFromRbacRuleAnnotation() {
        return reasons.stream().allMatch(DeclaredPermissions::isRbacRuleReason);
    }

    /** Returns whether only the runtime needs the rule, to diagnose problems or to pace rollouts, which tests rarely do. */
    public boolean isOnlyForRuntime() {
        return reasons.stream().allMatch(OperatorPermissions::isRuntimeReason);
    }

    /** Returns whether the rule applies cluster-wide, and does more than read a built-in kind such as StorageClass. */
    public boolean reachesBeyondNamespace() {
        boolean readsOnly = Set.of("get", "list", "watch").containsAll(verbs);
        return scope == PermissionScope.CLUSTER && !(readsOnly && DeclaredPermissions.isClusterScoped(resource));
    }

    /** Returns a copy with another scope. */
    public Permission withScope(PermissionScope newScope) {
        return new Permission(newScope, group, resource, names, verbs, reasons);
    }

    /** Returns whether the two rules can be merged. */
    boolean isMergeableWith(Permission other) {
        return scope == other.scope
                && group.equals(other.group)
                && resource.equals(other.resource)
                && names.equals(other.names);
    }

    /** Returns whether both rules have the same resource and reason, regardless of their verbs. */
    public boolean isSameRule(Permission other) {
        return isMergeableWith(other) && reasons.equals(other.reasons);
    }

    /** Returns a copy without the given verbs, which may leave none. */
    public Permission withoutVerbs(Collection<String> removedVerbs) {
        return withVerbs(
                verbs.stream().filter(verb -> !removedVerbs.contains(verb)).toList());
    }

    /** Returns a copy restricted to the given verbs. */
    public Permission retainVerbs(Collection<String> retained) {
        return withVerbs(verbs.stream().filter(retained::contains).toList());
    }

    private Permission withVerbs(List<String> newVerbs) {
        return new Permission(scope, group, resource, names, newVerbs, reasons);
    }

    Permission withReasons(Set<String> newReasons) {
        return new Permission(scope, group, resource, names, verbs, newReasons);
    }

    Permission mergeWith(Permission other) {
        return new Permission(
                scope,
                group,
                resource,
                names,
                Stream.concat(verbs.stream(), other.verbs.stream()).toList(),
                Stream.concat(reasons.stream(), other.reasons.stream()).collect(Collectors.toSet()));
    }
}
