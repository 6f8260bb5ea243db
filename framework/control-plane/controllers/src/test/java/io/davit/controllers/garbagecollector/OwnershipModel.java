package io.davit.controllers.garbagecollector;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** What is left of a graph of objects when the garbage collector has done its work: an object goes when it had owners and none is left. */
final class OwnershipModel {

    private final Map<String, Set<String>> ownersByName = new TreeMap<>();

    void add(String name, Set<String> ownedBy) {
        ownersByName.put(name, new TreeSet<>(ownedBy));
    }

    void addOwner(String owner, String dependent) {
        ownersByName.computeIfAbsent(dependent, any -> new TreeSet<>()).add(owner);
    }

    /** Deletes an object; its dependents go with it unless they have other owners, or are orphaned. */
    void delete(String name, boolean orphan) {
        ownersByName.remove(name);
        if (orphan) {
            ownersByName.values().forEach(each -> each.remove(name));
        }
        collectGarbage();
    }

    /** Removes references to what does not exist, and whatever loses its last owner by that. */
    void collectGarbage() {
        Predicate<Set<String>> loses = each -> !each.isEmpty() && !each.stream().anyMatch(ownersByName::containsKey);
        while (ownersByName.values().removeIf(loses)) {
            // others may have lost their owner now
        }
        ownersByName.values().forEach(each -> each.retainAll(ownersByName.keySet()));
    }

    /** Every object that is left, with its owners. */
    Map<String, Set<String>> remainingObjects() {
        return ownersByName;
    }
}
