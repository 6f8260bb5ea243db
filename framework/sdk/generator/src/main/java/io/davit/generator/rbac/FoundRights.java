package io.davit.generator.rbac;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What tests have found out about the rights of an application. A request proves that a right is needed; that there was none proves nothing, so
 * only a person takes a right away.
 *
 * @param needed rights that requests took and no class tells of
 * @param unneeded rules of classes that no request took
 */
public record FoundRights(List<Right> needed, List<Unneeded> unneeded) {

    public static final FoundRights NONE = new FoundRights(List.of(), List.of());

    public FoundRights {
        needed = List.copyOf(needed);
        unneeded = List.copyOf(unneeded);
    }

    /**
     * A rule that no request took.
     *
     * @param granted whether the chart has it all the same
     */
    public record Unneeded(Right right, boolean granted) {}

    /** The rights for the chart. */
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

    /** Rights that classes ask for and the chart leaves out. */
    public Stream<Right> withheld() {
        return unneeded.stream().filter(each -> !each.granted()).map(Unneeded::right);
    }

    /**
     * Brought up to date after tests. What concerns classes that took no part in them stays as it is.
     *
     * @param told all rights of the classes that took part
     * @param unused what no request took of those that stand in an {@code @RbacRule}
     * @param beyond what requests took beside them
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

    /** Both are empty for all objects. */
    private static boolean areGranted(List<String> wanted, List<String> names) {
        return names.isEmpty() || (!wanted.isEmpty() && names.containsAll(wanted));
    }

    private static List<Right> joined(List<Right> rights) {
        Map<Right, Right> joined = new LinkedHashMap<>();
        rights.forEach(right -> joined.merge(right.only(Set.of()).because(Set.of()), right, Right::with));
        return List.copyOf(joined.values());
    }
}
