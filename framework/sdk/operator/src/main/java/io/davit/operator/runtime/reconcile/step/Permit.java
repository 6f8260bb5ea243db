package io.davit.operator.runtime.reconcile.step;

/**
 * What the operator may do with a result. Each constant includes those before it. The {@link ArgumentResolver} gives a
 * call the weakest permit of its inputs, and the result inherits it.
 */
public enum Permit {

    /** The result is unknown. */
    NOTHING,

    /**
     * What is missing may be created, and nothing changes. A derived value is unknown, or a required input is, and the
     * method has received what exists instead.
     */
    CREATE,

    /** Objects may also be updated. The result is a guess, because an optional input is unknown. */
    UPDATE,

    /**
     * A difference from what was applied also shows that the operator has changed. Every input is known, but the spec is
     * the last accepted one, in place of one that was rejected.
     */
    COMPARE,

    /**
     * Every input is known and current. Whatever can lose data or leave it behind requires this: a deletion, a recreation, a
     * scale-down of pods with volumes, the restart of a ready member, a cleanup, and the removal of a finalizer.
     */
    DELETE;

    public boolean allows(Permit required) {
        return compareTo(required) >= 0;
    }

    /** Returns the weaker of the two. */
    public Permit and(Permit other) {
        return allows(other) ? other : this;
    }
}
