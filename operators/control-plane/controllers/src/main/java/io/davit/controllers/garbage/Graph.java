package io.davit.controllers.garbage;

import io.fabric8.kubernetes.api.model.OwnerReference;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Who depends on whom, as the watches tell. Each change names the objects to look at again.
 *
 * <p>What was seen to go lately is remembered as absent: the kind that it was of may be gone, too.
 */
final class Graph {

    private static final int REMEMBERED = 10_000;

    private final Map<String, Item> items = new HashMap<>();
    private final Map<String, Set<String>> dependents = new HashMap<>();
    private final Set<Identity> absent = latest();
    private final Set<String> orphaning = latest();
    private final Set<String> unblocked = latest();

    /** The UID alone would not do: a reference that cannot be resolved must not count as one to a deleted owner. */
    private record Identity(
            String apiVersion, String kind, @Nullable String namespace, String uid) {}

    private static <T> Set<T> latest() {
        return Collections.newSetFromMap(new LinkedHashMap<>() {
            private static final long serialVersionUID = 1;

            @Override
            protected boolean removeEldestEntry(Map.Entry<T, Boolean> eldest) {
                return size() > REMEMBERED;
            }
        });
    }

    /** Takes the present state of an object. */
    synchronized Collection<String> observe(Item item) {
        Item before = item.matters() ? items.put(item.uid(), item) : items.remove(item.uid());
        Set<String> affected = new LinkedHashSet<>();
        boolean sameOwners = before != null && before.owners().equals(item.owners());
        if (!sameOwners) {
            if (before != null) {
                unlink(before, affected); // it may no longer block its owners
            }
            item.owners().forEach(owner -> link(owner.getUid(), item.uid()));
        }
        boolean differs = before == null || item.differs(before);
        if (!sameOwners || differs) {
            affected.add(item.uid());
        }
        if (differs && item.deleting()) {
            affected.addAll(dependentsOf(item.uid()));
        }
        return known(affected);
    }

    /** An object is gone. */
    synchronized Collection<String> remove(Item item) {
        String uid = item.uid();
        Item before = items.remove(uid);
        Set<String> affected = new LinkedHashSet<>(dependentsOf(uid));
        // Also without dependents: one may be reported later than the end of its owner.
        absent.add(new Identity(item.resource().apiVersion(), item.resource().kind(), item.namespace(), uid));
        if (before != null) {
            unlink(before, affected);
        }
        return known(affected);
    }

    private Collection<String> known(Set<String> uids) {
        uids.removeIf(uid -> !items.containsKey(uid));
        return uids;
    }

    synchronized Optional<Item> get(String uid) {
        return Optional.ofNullable(items.get(uid));
    }

    synchronized List<Item> dependents(String uid) {
        List<Item> found = new ArrayList<>();
        for (String dependent : dependentsOf(uid)) {
            @Nullable Item item = items.get(dependent);
            if (item != null) {
                found.add(item);
            }
        }
        return found;
    }

    /** Whether the owner has to wait for one of its dependents. */
    synchronized boolean isBlocked(String owner) {
        return dependentsOf(owner).stream().anyMatch(uid -> {
            Item dependent = items.get(uid);
            return dependent != null && dependent.blocks(owner);
        });
    }

    /** Whether this owner is found unblocked for the first time. Only the first call says yes. */
    synchronized boolean isFirstLook(String owner) {
        return unblocked.add(owner);
    }

    /** Whether the owner was seen to go, either cluster-scoped or in the namespace of its dependent. */
    synchronized boolean isAbsent(OwnerReference owner, @Nullable String namespace) {
        return absent.contains(new Identity(owner.getApiVersion(), owner.getKind(), null, owner.getUid()))
                || absent.contains(new Identity(owner.getApiVersion(), owner.getKind(), namespace, owner.getUid()));
    }

    /** An owner leaves its dependents behind, also those that are reported after its end. */
    synchronized void orphans(String owner) {
        orphaning.add(owner);
    }

    synchronized boolean hasOrphaned(String owner) {
        return orphaning.contains(owner);
    }

    private Set<String> dependentsOf(String uid) {
        return dependents.getOrDefault(uid, Set.of());
    }

    private void link(String owner, String dependent) {
        dependents.computeIfAbsent(owner, any -> new HashSet<>()).add(dependent);
    }

    private void unlink(Item dependent, Set<String> owners) {
        for (OwnerReference owner : dependent.owners()) {
            dependents.computeIfPresent(owner.getUid(), (any, linked) -> {
                linked.remove(dependent.uid());
                return linked.isEmpty() ? null : linked;
            });
            owners.add(owner.getUid());
        }
    }
}
