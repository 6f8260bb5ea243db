package io.davit.kinds;

/**
 * Specifies when and how many times a kind's metadata is validated, to reproduce kube-apiserver's errors. It validates
 * an update's metadata generically and again per kind, and reports the errors of each pass.
 *
 * @param timing when the metadata of a new object is validated
 * @param immutabilityCheckCount how many times an update is checked for changes to immutable metadata
 * @param fullCheckCount how many times an update's metadata is validated as on create, in addition to the generic pass
 * @param finalizerCheckCount how many times an update is checked for unknown finalizers
 */
public record MetadataChecks(Timing timing, int immutabilityCheckCount, int fullCheckCount, int finalizerCheckCount) {

    /** The checks of most kinds. */
    public static final MetadataChecks DEFAULT = new MetadataChecks(Timing.FIRST, 2, 0, 1);

    /** When the metadata of a new object is validated. */
    public enum Timing {
        /** Before the kind's own validation, as for most kinds. */
        FIRST,
        /** After the kind's own validation. */
        LAST,
        /** After the kind's own validation, and only if that found no errors. */
        WHEN_VALID
    }
}
