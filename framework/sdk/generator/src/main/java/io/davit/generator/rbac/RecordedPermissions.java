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
public record RecordedPermissions(List<Permission> needed, List<Unneeded> unneeded) {

    public static final RecordedPermissions NONE = new RecordedPermissions(List.of(), List.of());

    public RecordedPermissions {
        needed = List.copyOf(needed);
        unneeded = List.copyOf(unneeded);
    }

    /**
     * A declared rule that no request used.
     *
     * @param granted whether the chart still grants it
     */
    public record Unneeded(Permission right, boolean granted) {}

    /** Returns the permissions that the chart grants, given the declared ones. */
    public List<Permission> applyTo(Collection<Permission> told) {
        List<Permission> rights = new ArrayList<>();
        for (Permission permission : told) {
            Permission rest = permission;
            for (Unneeded each : unneeded) {
                if (!each.granted() && each.right().isSameRule(permission)) {
                    rest = rest.without(each.right().verbs());
                }
            }
            rights.add(rest);
        }
        rights.addAll(needed);
        rights.removeIf(permission -> permission.verbs().isEmpty());
        return rights;
    }

    /** Returns the permissions that classes declare but the chart omits. */
    public Stream<Permission> withheld() {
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
    public RecordedPermissions after(
            Collection<Permission> told, Collection<Permission> unused, Collection<Permission> beyond) {
        List<Permission> missing = Stream.concat(needed.stream(), beyond.stream())
                .map(permission -> permission.without(granted(permission, told)))
                .filter(permission -> !permission.verbs().isEmpty())
                .toList();
        List<Unneeded> left = new ArrayList<>(unneeded);
        left.removeIf(each -> told.stream().anyMatch(each.right()::isSameRule));
        for (Permission permission : unused) {
            Set<String> withheld = Set.copyOf(withheld()
                    .filter(permission::isSameRule)
                    .flatMap(each -> each.verbs().stream())
                    .toList());
            left.add(new Unneeded(permission.without(withheld), true));
            left.add(new Unneeded(permission.only(withheld), false));
        }
        left.removeIf(each -> each.right().verbs().isEmpty());
        return new RecordedPermissions(joined(missing), left);
    }

    private static List<String> granted(Permission wanted, Collection<Permission> told) {
        return told.stream()
                .filter(permission -> permission.group().equals(wanted.group())
                        && permission.resource().equals(wanted.resource())
                        && areGranted(wanted.names(), permission.names())
                        && (permission.scope() == PermissionScope.CLUSTER || permission.scope() == wanted.scope()))
                .flatMap(permission -> permission.verbs().stream())
                .toList();
    }

    /** An empty list of names means all objects. */
    private static boolean areGranted(List<String> wanted, List<String> names) {
        return names.isEmpty() || (!wanted.isEmpty() && names.containsAll(wanted));
    }

    private static List<Permission> joined(List<Permission> rights) {
        Map<Permission, Permission> joined = new LinkedHashMap<>();
        rights.forEach(
                permission -> joined.merge(permission.only(Set.of()).because(Set.of()), permission, Permission::with));
        return List.copyOf(joined.values());
    }
}
