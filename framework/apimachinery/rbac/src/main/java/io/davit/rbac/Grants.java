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
 * The bindings of one namespace, or those that hold everywhere, by who gets something from them. Whoever looks up a user meets only what
 * concerns her, however many bindings there are.
 */
final class Grants {

    private final Map<String, List<Grant>> ofUsers = new ConcurrentHashMap<>();
    private final Map<String, List<Grant>> ofGroups = new ConcurrentHashMap<>();

    /** The first grant to the user, or to a group of hers, that is wanted; null when there is none. */
    @Nullable
    Grant find(User user, Predicate<Grant> wanted) {
        Grant found = find(ofUsers.get(user.name()), wanted);
        if (found == null && !ofGroups.isEmpty()) {
            for (String group : user.groups()) {
                found = find(ofGroups.get(group), wanted);
                if (found != null) {
                    return found;
                }
            }
        }
        return found;
    }

    private static @Nullable Grant find(@Nullable List<Grant> grants, Predicate<Grant> wanted) {
        if (grants != null) {
            for (Grant each : grants) {
                if (wanted.test(each)) {
                    return each;
                }
            }
        }
        return null;
    }

    /** Puts a binding in the place of its former state: whoever has the role before and after has it all the time. */
    void replace(@Nullable Binding before, @Nullable Binding now) {
        Set<Holder> holders = new HashSet<>();
        if (now != null) {
            for (Subject subject : now.subjects()) {
                Holder holder = Holder.of(subject);
                holders.add(holder);
                replace(holder, now.name(), new Grant(now, subject));
            }
        }
        if (before != null) {
            for (Subject subject : before.subjects()) {
                Holder holder = Holder.of(subject);
                if (!holders.contains(holder)) {
                    replace(holder, before.name(), null);
                }
            }
        }
    }

    private void replace(Holder holder, String binding, @Nullable Grant now) {
        (holder.group ? ofGroups : ofUsers).compute(holder.name, (name, present) -> {
            List<Grant> next = new ArrayList<>(present == null ? List.of() : present);
            next.removeIf(grant -> grant.binding().name().equals(binding));
            if (now != null) {
                next.add(now);
            }
            return next.isEmpty() ? null : List.copyOf(next);
        });
    }

    /** Under which name a subject makes requests. */
    private record Holder(boolean group, String name) {

        static Holder of(Subject subject) {
            return switch (subject) {
                case Subject.Person person -> new Holder(false, person.name());
                case Subject.Group group -> new Holder(true, group.name());
                case Subject.ServiceAccount account -> new Holder(false, account.user());
            };
        }
    }
}
