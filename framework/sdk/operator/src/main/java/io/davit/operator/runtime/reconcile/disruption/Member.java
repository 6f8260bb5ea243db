package io.davit.operator.runtime.reconcile.disruption;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.reconcile.step.Permit;
import java.util.Set;

/**
 * A snapshot of a member that exists, is desired, or is in the {@link Roster}.
 *
 * @param permit that of its method's result. With {@link Permit#NOTHING}, it counts as desired, but that cancels no removal.
 * @param incarnation changes when the member is restarted
 * @param storage the PVCs that it is known to use
 */
public record Member(Id id, Health health, Permit permit, Set<Trait> traits, String incarnation, Storage storage) {

    /** @param group the kind and the component name of the member's method, which survive a rename of that method */
    public record Id(String group, Key key) {
        String name() {
            return key.name();
        }
    }

    /** What Kubernetes knows about a member. */
    public enum Health {
        READY,
        /** Not ready, but it may still serve. */
        DEGRADED,
        /** It has no ready pod. */
        DOWN,
        /** A pod that the kubelet has evicted or shut down for good. */
        FAILED,
        TERMINATING,
        MISSING
    }

    /** How a member relates to the desired state. */
    public enum Trait {
        DESIRED,
        /** It exists, or its StatefulSet will create it. */
        PROVISIONED,
        OUTDATED,

        /** It is a pod that would not come back now, because only its method can create it. */
        NOT_RECREATABLE,
        /** The order of ordinals does not permit its removal or admission yet. */
        OUT_OF_TURN,
        /** Its method has a {@code @Join} method. */
        NEEDS_JOIN,
        /** It is a pod, which can be replaced together with its PVCs. */
        REPLACEABLE,
        /** A PVC that must be deleted with it still exists. */
        VOLUMES_LEFT,
        /** One of its PVCs is being deleted, and exists only as long as its pod. */
        VOLUME_TERMINATING;

        public void addIf(boolean holds, Set<Trait> traits) {
            if (holds) {
                traits.add(this);
            }
        }
    }

    public boolean is(Trait trait) {
        return traits.contains(trait);
    }

    /** Returns whether disrupting the member cannot lower the number of ready pods. */
    public boolean isDown() {
        return health == Health.DOWN || health == Health.MISSING;
    }

    boolean isRunnable() {
        return health == Health.READY || health == Health.DEGRADED || health == Health.DOWN;
    }
}
