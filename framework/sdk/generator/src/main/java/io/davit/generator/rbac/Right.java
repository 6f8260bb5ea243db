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
 * What an operator may do with one resource.
 *
 * @param group the API group, empty for the core group
 * @param resource a resource or subresource, such as {@code pods/log}
 * @param names the only objects concerned; empty for all
 * @param verbs in the usual order
 * @param reasons what needs it, such as {@code WebPages.html}
 */
public record Right(
        Scope scope, String group, String resource, List<String> names, List<String> verbs, Set<String> reasons) {

    private static final List<String> ORDER =
            List.of("get", "list", "watch", "create", "update", "patch", "delete", "deletecollection");

    public Right {
        verbs = verbs.stream()
                .distinct()
                .sorted(Comparator.comparingInt(Right::position).thenComparing(Comparator.naturalOrder()))
                .toList();
        reasons = Collections.unmodifiableSet(new TreeSet<>(reasons));
    }

    private static int position(String verb) {
        return ORDER.contains(verb) ? ORDER.indexOf(verb) : ORDER.size();
    }

    /** On objects of a kind, or on a subresource that is given with its slash. */
    static Right on(Class<?> kind, String subresource, String reason, String... verbs) {
        return new Right(
                Namespaced.class.isAssignableFrom(kind) ? Scope.WATCHED : Scope.CLUSTER,
                HasMetadata.getGroup(kind),
                HasMetadata.getPlural(kind) + subresource,
                List.of(),
                List.of(verbs),
                Set.of(reason));
    }

    /** Whether it stands in an {@code @RbacRule}, which its author can change; other rights follow from methods. */
    public boolean isWritten() {
        return reasons.stream().allMatch(WrittenRights::isReason);
    }

    Right in(Scope other) {
        return new Right(other, group, resource, names, verbs, reasons);
    }

    /** Whether both can be said as one. */
    boolean isLike(Right other) {
        return scope == other.scope
                && group.equals(other.group)
                && resource.equals(other.resource)
                && names.equals(other.names);
    }

    /** Whether both are of the same resource for the same reason, whatever their verbs. */
    public boolean isSameRule(Right other) {
        return isLike(other) && reasons.equals(other.reasons);
    }

    /** The same without these verbs; it may have none left. */
    public Right without(Collection<String> others) {
        return withVerbs(verbs.stream().filter(verb -> !others.contains(verb)).toList());
    }

    /** The same with no other verbs than these. */
    public Right only(Collection<String> some) {
        return withVerbs(verbs.stream().filter(some::contains).toList());
    }

    private Right withVerbs(List<String> some) {
        return new Right(scope, group, resource, names, some, reasons);
    }

    Right because(Set<String> others) {
        return new Right(scope, group, resource, names, verbs, others);
    }

    Right with(Right other) {
        return new Right(
                scope,
                group,
                resource,
                names,
                Stream.concat(verbs.stream(), other.verbs.stream()).toList(),
                Stream.concat(reasons.stream(), other.reasons.stream()).collect(Collectors.toSet()));
    }
}
