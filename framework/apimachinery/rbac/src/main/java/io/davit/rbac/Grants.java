package io.davit.rbac;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The bindings of one namespace, or the cluster-wide ones, indexed by subject so that lookups do not depend on the
 * number of bindings.
 */
final class Grants {

    private final Map<String, List<Grant>> byUser = new ConcurrentHashMap<>();
    private final Map<String, List<Grant>> byGroup = new ConcurrentHashMap<>();

    /** Returns the first matching grant to the user or one of the user's groups, or null. */
    @Nullable
    Grant find(User user, Predicate<Grant> desired) {
        Grant grant = find(byUser.get(user.name()), desired);
        if (grant == null && !byGroup.isEmpty()) {
            for (String group : user.groups()) {
                grant = find(byGroup.get(group), desired);
                if (grant != null) {
                    return grant;
                }
            }
        }
        return grant;
    }

    private static @Nullable Grant find(@Nullable List<Grant> grants, Predicate<Grant> desired) {
        if (grants != null) {
            for (Grant each : grants) {
                if (desired.test(each)) {
                    return each;
                }
            }
        }
        return null;
    }

    /** Replaces a binding such that subjects in both versions never lose the role. */
    void replace(@Nullable Binding before, @Nullable Binding replacement) {
        Set<SubjectKey> holders = new HashSet<>();
        if (replacement != null) {
            for (Subject subject : replacement.subjects()) {
                SubjectKey holder = SubjectKey.of(subject);
                holders.add(holder);
                replace(holder, replacement.name(), new Grant(replacement, subject));
            }
        }
        if (before != null) {
            for (Subject subject : before.subjects()) {
                SubjectKey holder = SubjectKey.of(subject);
                if (!holders.contains(holder)) {
                    replace(holder, before.name(), null);
                }
            }
        }
    }

    private void replace(SubjectKey holder, String binding, @Nullable Grant replacement) {
        (holder.group ? byGroup : byUser).compute(holder.name, (name, existing) -> {
            List<Grant> next = new ArrayList<>(existing == null ? List.of() : existing);
            next.removeIf(grant -> grant.binding().name().equals(binding));
            if (replacement != null) {
                next.add(replacement);
            }
            return next.isEmpty() ? null : List.copyOf(next);
        });
    }

    /** The user or group name of a subject. */
    private record SubjectKey(boolean group, String name) {

        static SubjectKey of(Subject subject) {
            return switch (subject) {
                case Subject.Person person -> new SubjectKey(false, person.name());
                case Subject.Group group -> new SubjectKey(true, group.name());
                case Subject.ServiceAccount account -> new SubjectKey(false, account.user());
            };
        }
    }
}
