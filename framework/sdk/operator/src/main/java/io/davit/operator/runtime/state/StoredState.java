package io.davit.operator.runtime.state;

import java.util.OptionalLong;

/** What is known about the record of a resource. An unknown record is never taken for an empty one, and never overwritten. */
public sealed interface StoredState {

    /** @param record empty if nothing was stored yet */
    record Known(StateRecord record) implements StoredState {}

    /** The record was encrypted with a key that the Secret lacks. */
    record KeyMissing(String key) implements StoredState {}

    /** There is no record, and no key to write one. */
    record NoKey() implements StoredState {}

    /** The annotation was modified. */
    record Corrupt() implements StoredState {}

    /** The status proves that there was a later record than the one in the annotation, if any. */
    record Lost() implements StoredState {}

    /**
     * Combines what the annotation has with what is known otherwise.
     *
     * @param remembered the last record that this replica has seen
     * @param provenMilestone that of the {@link StateCondition}
     */
    default StoredState resolve(StateRecord remembered, OptionalLong provenMilestone) {
        if (!(this instanceof Known(StateRecord read))) {
            return this;
        }
        StateRecord latest = read.isOlderThan(remembered) ? remembered : read;
        return provenMilestone.isPresent()
                        && (!latest.isPersisted() || latest.milestone() < provenMilestone.getAsLong())
                ? new Lost()
                : new Known(latest);
    }
}
