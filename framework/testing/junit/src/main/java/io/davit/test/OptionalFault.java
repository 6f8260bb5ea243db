package io.davit.test;

/** Faults that an {@link ExploreFaults} test tries only if it {@linkplain ExploreFaults#include includes} them. */
public enum OptionalFault {

    /**
     * The API server returns an additional object that cannot be deserialized, in a list or in a watch event. Tried for each kind that the test
     * applies and the operators watch. The other objects must not be affected.
     */
    UNREADABLE_NEIGHBOR,

    /**
     * While the operators are down, the objects that they created are recreated with new UIDs and without owner references or managed fields, as after
     * a restore from a backup. Tried before each deletion by the test and at its end. Secrets must keep their data.
     */
    RESTORED_DEPENDENTS,

    /** The operators restart before the test changes or deletes an object that it applied earlier, or are down while it does. */
    RESTART_BETWEEN_CHANGES
}
