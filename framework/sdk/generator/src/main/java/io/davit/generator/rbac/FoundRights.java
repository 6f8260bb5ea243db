package io.davit.generator.rbac;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The permissions of an application as recorded by its tests. A request proves that a permission is needed, but the
 * absence of one proves nothing, so only a person removes a permission.
 *
 * @param needed permissions that requests used and no class declares
 * @param unneeded declared rules that no request used
 */
public record FoundRights(List<Right> needed, List<Unneeded> unneeded) {

    public static final FoundRights NONE = new FoundRights(List.of(), List.of());

    public FoundRights {
        needed = List.copyOf(needed);
        unneeded = List.copyOf(unneeded);
    }

    /**
     * A declared rule that no request used.
     *
     * @param granted whether the chart still grants it
     */
    public record Unneeded(Right right, boolean granted) {}

    /** Returns the permissions that the chart grants, given the declared ones. */
    public List<Right> applyTo(Collection<Right> told) {
        List<Right> rights = new ArrayList<>();
        for (Right right : told) {
            Right rest = right;
            for (Unneeded each : unneeded) {
                if (!each.granted() && each.right().isSameRule(right)) {
                    rest = rest.without(each.right().verbs());
                }
            }
            rights.add(rest);
        }
        rights.addAll(needed);
        rights.removeIf(right -> right.verbs().isEmpty());
        return rights;
    }

    /** Returns the permissions that classes declare but the chart omits. */
    public Stream<Right> withheld() {
        return unneeded.stream().filter(each -> !each.granted()).map(Unneeded::right);
    }

    /**
     * Returns these records updated with the results of a test run. Entries for classes that did not take part are
     * unchanged.
     *
     * @param told all declared permissions of the classes that took part
     * @param unused the {@code @RbacRule} permissions that no request used
     * @param beyond the undeclared permissions that requests used
     */
    public FoundRights after(Collection<Right> told, Collection<Right> unused, Collection<Right> beyond) {
        List<Right> missing = Stream.concat(needed.stream(), beyond.stream())
                .map(right -> right.without(granted(right, told)))
                .filter(right -> !right.verbs().isEmpty())
                .toList();
        List<Unneeded> left = new ArrayList<>(unneeded);
        left.removeIf(each -> told.stream().anyMatch(each.right()::isSameRule));
        for (Right right : unused) {
            Set<String> withheld = Set.copyOf(withheld()
                    .filter(right::isSameRule)
                    .flatMap(each -> each.verbs().stream())
                    .toList());
            left.add(new Unneeded(right.without(withheld), true));
            left.add(new Unneeded(right.only(withheld), false));
        }
        left.removeIf(each -> each.right().verbs().isEmpty());
        return new FoundRights(joined(missing), left);
    }

    private static List<String> granted(Right wanted, Collection<Right> told) {
        return told.stream()
                .filter(right -> right.group().equals(wanted.group())
                        && right.resource().equals(wanted.resource())
                        && areGranted(wanted.names(), right.names())
                        && (right.scope() == Scope.CLUSTER || right.scope() == wanted.scope()))
                .flatMap(right -> right.verbs().stream())
                .toList();
    }

    /** An empty list of names means all objects. */
    private static boolean areGranted(List<String> wanted, List<String> names) {
        return names.isEmpty() || (!wanted.isEmpty() && names.containsAll(wanted));
    }

    private static List<Right> joined(List<Right> rights) {
        Map<Right, Right> joined = new LinkedHashMap<>();
        rights.forEach(right -> joined.merge(right.only(Set.of()).because(Set.of()), right, Right::with));
        return List.copyOf(joined.values());
    }
}
