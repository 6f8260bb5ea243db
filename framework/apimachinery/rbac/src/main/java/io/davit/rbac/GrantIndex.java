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
final class GrantIndex {

    private final Map<String, List<Grant>> byUser = new ConcurrentHashMap<>();
    private final Map<String, List<Grant>> byGroup = new ConcurrentHashMap<>();

    /** Returns the first matching grant to the user or one of the user's groups, or null. */
    @Nullable
    Grant find(User user, Predicate<Grant> predicate) {
        Grant grant = find(byUser.get(user.name()), predicate);
        if (grant == null && !byGroup.isEmpty()) {
            for (String group : user.groups()) {
                grant = find(byGroup.get(group), predicate);
                if (grant != null) {
                    return grant;
                }
            }
        }
        return grant;
    }

    private static @Nullable Grant find(@Nullable List<Grant> grants, Predicate<Grant> predicate) {
        if (grants != null) {
            for (Grant each : grants) {
                if (predicate.test(each)) {
                    return each;
                }
            }
        }
        return null;
    }

    /** Replaces a binding such that subjects in both versions never lose the role. */
    void replace(@Nullable Binding before, @Nullable Binding replacement) {
        Set<SubjectKey> subjectKeys = new HashSet<>();
        if (replacement != null) {
            for (Subject subject : replacement.subjects()) {
                SubjectKey subjectKey = SubjectKey.of(subject);
                subjectKeys.add(subjectKey);
                replace(subjectKey, replacement.name(), new Grant(replacement, subject));
            }
        }
        if (before != null) {
            for (Subject subject : before.subjects()) {
                SubjectKey subjectKey = SubjectKey.of(subject);
                if (!subjectKeys.contains(subjectKey)) {
                    replace(subjectKey, before.name(), null);
                }
            }
        }
    }

    private void replace(SubjectKey subjectKey, String binding, @Nullable Grant replacement) {
        (subjectKey.group ? byGroup : byUser).compute(subjectKey.name, (name, existing) -> {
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
                case Subject.ServiceAccount account -> new SubjectKey(false, account.username());
            };
        }
    }
}
