package io.davit.test.controllers.generated;

import io.davit.operator.Waiting;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The system that the members of one guarded method form. Like etcd, it changes its membership only with a quorum. */
final class ReplicatedSystem {

    private final String prefix;
    private final Supplier<Map<String, Boolean>> allMembers;
    private final Consumer<String> misuse;
    private final Set<String> membership = new TreeSet<>();

    /** The former members, whose objects may still exist. */
    private final Set<String> removed = new HashSet<>();

    /** The first members are created together. */
    private boolean formed;

    private boolean toldOfRemovals = true;

    /** @param prefix that of its members' names */
    ReplicatedSystem(String prefix, Supplier<Map<String, Boolean>> allMembers, Consumer<String> misuse) {
        this.prefix = prefix;
        this.allMembers = allMembers;
        this.misuse = misuse;
    }

    void join(String member) {
        if (membership.contains(member)) {
            return;
        }
        requireQuorum();
        membership.add(member);
        removed.remove(member);
        existing().keySet().stream()
                .filter(other -> formed && !membership.contains(other) && !removed.contains(other))
                .forEach(other -> misuse.accept(member + " and " + other + " were added at the same time"));
    }

    void remove(String member) {
        if (membership.contains(member) && existing().getOrDefault(member, false)) {
            requireQuorum();
        }
        membership.remove(member);
        removed.add(member);
    }

    /** Notes a call of a guard that cannot tell a removal from a restart. */
    void onUnknownDisruption() {
        toldOfRemovals = false;
    }

    /** Call it only while the resource is at rest. */
    Optional<String> findStrayMember(boolean recordLost) {
        if (membership.isEmpty()) {
            return Optional.empty(); // there is no @Join method
        }
        Set<String> existing = existing().keySet();
        if (recordLost || !toldOfRemovals) {
            membership.retainAll(existing);
        }
        formed = true;
        return membership.equals(existing)
                ? Optional.empty()
                : Optional.of("the system has the members " + membership + ", but the cluster has " + existing);
    }

    private void requireQuorum() {
        Map<String, Boolean> voters = existing();
        voters.keySet().retainAll(membership);
        long ready = voters.values().stream().filter(Boolean::booleanValue).count();
        if (!voters.isEmpty() && 2 * ready <= voters.size()) {
            throw new Waiting("NoQuorum", "%d of %d members are ready".formatted(ready, voters.size()));
        }
    }

    private Map<String, Boolean> existing() {
        Map<String, Boolean> members = new TreeMap<>(allMembers.get());
        members.keySet().removeIf(name -> !name.startsWith(prefix));
        return members;
    }
}
