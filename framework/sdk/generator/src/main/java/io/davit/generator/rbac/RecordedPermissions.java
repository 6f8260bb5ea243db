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
public record RecordedPermissions(List<Permission> needed, List<UnusedPermission> unneeded) {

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
    public record UnusedPermission(Permission permission, boolean granted) {}

    /** Returns the permissions that the chart grants, given the declared ones. */
    public List<Permission> applyTo(Collection<Permission> declared) {
        List<Permission> result = new ArrayList<>();
        for (Permission permission : declared) {
            Permission rest = permission;
            for (UnusedPermission each : unneeded) {
                if (!each.granted() && each.permission().isSameRule(permission)) {
                    rest = rest.withoutVerbs(each.permission().verbs());
                }
            }
            result.add(rest);
        }
        result.addAll(needed);
        result.removeIf(permission -> permission.verbs().isEmpty());
        return result;
    }

    /** Returns the permissions that classes declare but the chart omits. */
    public Stream<Permission> revokedPermissions() {
        return unneeded.stream().filter(each -> !each.granted()).map(UnusedPermission::permission);
    }

    /**
     * Returns these records updated with the results of a test run. Entries for classes that did not take part are
     * unchanged.
     *
     * @param declared all declared permissions of the classes that took part
     * @param unused the {@code @RbacRule} permissions that no request used
     * @param undeclared the undeclared permissions that requests used
     */
    public RecordedPermissions update(
            Collection<Permission> declared, Collection<Permission> unused, Collection<Permission> undeclared) {
        List<Permission> missing = Stream.concat(needed.stream(), undeclared.stream())
                .map(permission -> permission.withoutVerbs(grantedVerbs(permission, declared)))
                .filter(permission -> !permission.verbs().isEmpty())
                .toList();
        List<UnusedPermission> remaining = new ArrayList<>(unneeded);
        remaining.removeIf(each -> declared.stream().anyMatch(each.permission()::isSameRule));
        for (Permission permission : unused) {
            Set<String> withheld = Set.copyOf(revokedPermissions()
                    .filter(permission::isSameRule)
                    .flatMap(each -> each.verbs().stream())
                    .toList());
            remaining.add(new UnusedPermission(permission.withoutVerbs(withheld), true));
            remaining.add(new UnusedPermission(permission.retainVerbs(withheld), false));
        }
        remaining.removeIf(each -> each.permission().verbs().isEmpty());
        return new RecordedPermissions(mergeSameRules(missing), remaining);
    }

    private static List<String> grantedVerbs(Permission desired, Collection<Permission> declared) {
        return declared.stream()
                .filter(permission -> permission.group().equals(desired.group())
                        && permission.resource().equals(desired.resource())
                        && areNamesGranted(desired.names(), permission.names())
                        && (permission.scope() == PermissionScope.CLUSTER || permission.scope() == desired.scope()))
                .flatMap(permission -> permission.verbs().stream())
                .toList();
    }

    /** An empty list of names means all objects. */
    private static boolean areNamesGranted(List<String> desired, List<String> names) {
        return names.isEmpty() || (!desired.isEmpty() && names.containsAll(desired));
    }

    private static List<Permission> mergeSameRules(List<Permission> permissions) {
        Map<Permission, Permission> joined = new LinkedHashMap<>();
        permissions.forEach(permission -> joined.merge(
                permission.retainVerbs(Set.of()).withReasons(Set.of()), permission, Permission::mergeWith));
        return List.copyOf(joined.values());
    }
}
