package io.davit.operator.runtime.reconcile.disruption;

/**
 * A step that a member may take now, if its guard or its {@code @Join} method agrees.
 *
 * @param bypass whether an administrator has waived that method
 */
public record Offer(Type type, Member member, boolean bypass) {

    /** What happens to the member, in order of precedence. */
    public enum Type {
        /** The member is added to the roster, so that it is created. */
        ADMIT,
        JOIN,
        REPLACE,
        REMOVE,
        RESTART
    }

    public boolean isRemoval() {
        return type == Type.REMOVE || type == Type.REPLACE;
    }

    /** Returns whether the step restarts a member that is not ready; see {@link Membership#rollBack}. */
    boolean mayBeRollback() {
        return type == Type.RESTART && member.health() != Member.Health.READY;
    }

    /** Returns whether the step takes a member out of service. */
    public boolean lowersAvailability() {
        return (isRemoval() || type == Type.RESTART) && !member.isDown();
    }
}
