package io.davit.controllers.garbagecollector;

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
 * The graph of owners and dependents, built from watch events. Each update returns the objects to enqueue.
 *
 * <p>Recently deleted objects are remembered as absent, because their kind may have been deleted too.
 */
final class DependencyGraph {

    private static final int CACHE_SIZE = 10_000;

    private final Map<String, GraphNode> nodesByUid = new HashMap<>();
    private final Map<String, Set<String>> dependentsByOwnerUid = new HashMap<>();
    private final Map<String, Integer> recheckCounts = new HashMap<>();
    private final Set<ObjectIdentity> absentOwners = newBoundedSet();
    private final Set<String> orphaningOwners = newBoundedSet();
    private final Set<String> unblockedOwners = newBoundedSet();

    /** The UID alone is not enough: an unresolvable reference must not count as a reference to a deleted owner. */
    private record ObjectIdentity(
            String apiVersion, String kind, @Nullable String namespace, String uid) {}

    private static <T> Set<T> newBoundedSet() {
        return Collections.newSetFromMap(new LinkedHashMap<>() {
            private static final long serialVersionUID = 1;

            @Override
            protected boolean removeEldestEntry(Map.Entry<T, Boolean> eldest) {
                return size() > CACHE_SIZE;
            }
        });
    }

    /** Records the current state of an object. */
    synchronized Collection<String> observe(GraphNode graphNode) {
        GraphNode before = graphNode.hasOwnersOrIsDeleting()
                ? nodesByUid.put(graphNode.uid(), graphNode)
                : nodesByUid.remove(graphNode.uid());
        Set<String> affected = new LinkedHashSet<>();
        boolean sameOwners = before != null && before.owners().equals(graphNode.owners());
        if (!sameOwners) {
            if (before != null) {
                unlink(before, affected); // It may no longer block its owners.
            }
            graphNode.owners().forEach(owner -> link(owner.getUid(), graphNode.uid()));
        }
        boolean differs = before == null || graphNode.hasRelevantChange(before);
        if (!sameOwners || differs) {
            affected.add(graphNode.uid());
        }
        if (differs && graphNode.isDeleting()) {
            affected.addAll(dependentUidsOf(graphNode.uid()));
        }
        return filterToKnownUids(affected);
    }

    /** Records the deletion of an object. */
    synchronized Collection<String> remove(GraphNode graphNode) {
        String uid = graphNode.uid();
        GraphNode before = nodesByUid.remove(uid);
        Set<String> affected = new LinkedHashSet<>(dependentUidsOf(uid));
        // Even without dependents, because one may be observed after its owner's deletion.
        absentOwners.add(new ObjectIdentity(
                graphNode.resource().apiVersion(), graphNode.resource().kind(), graphNode.namespace(), uid));
        if (before != null) {
            unlink(before, affected);
        }
        return filterToKnownUids(affected);
    }

    private Collection<String> filterToKnownUids(Set<String> uids) {
        uids.removeIf(uid -> !nodesByUid.containsKey(uid));
        return uids;
    }

    synchronized Optional<GraphNode> get(String uid) {
        return Optional.ofNullable(nodesByUid.get(uid));
    }

    synchronized List<GraphNode> dependents(String uid) {
        List<GraphNode> nodes = new ArrayList<>();
        for (String dependent : dependentUidsOf(uid)) {
            @Nullable GraphNode graphNode = nodesByUid.get(dependent);
            if (graphNode != null) {
                nodes.add(graphNode);
            }
        }
        return nodes;
    }

    /** Returns whether a dependent blocks the owner's deletion. */
    synchronized boolean hasBlockingDependents(String owner) {
        return dependentUidsOf(owner).stream().anyMatch(uid -> {
            GraphNode dependent = nodesByUid.get(uid);
            return dependent != null && dependent.blocksDeletionOf(owner);
        });
    }

    /** Increments and returns the dependent's recheck count, which is reset when its owners change. */
    synchronized int incrementRecheckCount(String dependent) {
        return nodesByUid.containsKey(dependent) ? recheckCounts.merge(dependent, 1, Integer::sum) : 1;
    }

    /** Returns true only the first time that it is called for an unblocked owner. */
    synchronized boolean markUnblocked(String owner) {
        return unblockedOwners.add(owner);
    }

    /** Returns whether the owner's deletion was observed, either at cluster scope or in the dependent's namespace. */
    synchronized boolean isAbsent(OwnerReference owner, @Nullable String namespace) {
        return absentOwners.contains(new ObjectIdentity(owner.getApiVersion(), owner.getKind(), null, owner.getUid()))
                || absentOwners.contains(
                        new ObjectIdentity(owner.getApiVersion(), owner.getKind(), namespace, owner.getUid()));
    }

    /** Records that an owner orphans its dependents, including those that are observed after its deletion. */
    synchronized void markOrphaning(String owner) {
        orphaningOwners.add(owner);
    }

    synchronized boolean isOrphaning(String owner) {
        return orphaningOwners.contains(owner);
    }

    private Set<String> dependentUidsOf(String uid) {
        return dependentsByOwnerUid.getOrDefault(uid, Set.of());
    }

    private void link(String owner, String dependent) {
        dependentsByOwnerUid.computeIfAbsent(owner, any -> new HashSet<>()).add(dependent);
    }

    private void unlink(GraphNode dependent, Set<String> owners) {
        recheckCounts.remove(dependent.uid());
        for (OwnerReference owner : dependent.owners()) {
            dependentsByOwnerUid.computeIfPresent(owner.getUid(), (any, linked) -> {
                linked.remove(dependent.uid());
                return linked.isEmpty() ? null : linked;
            });
            owners.add(owner.getUid());
        }
    }
}
