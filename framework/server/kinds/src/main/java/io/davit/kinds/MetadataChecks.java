package io.davit.kinds;

/**
 * When and how often the metadata of an object is checked. The API checks that of an update for the object and again for its kind, and
 * every check tells what it finds; how often differs from kind to kind.
 *
 * @param turn when the metadata of a new object is checked
 * @param changes how often an update's is checked for what may not change
 * @param wholes how often an update's is checked like that of a new object, beyond the check that all kinds have in common
 * @param finalizers how often an update's is checked for unknown finalizers
 */
public record MetadataChecks(Turn turn, int changes, int wholes, int finalizers) {

    /** Those of most kinds. */
    public static final MetadataChecks USUAL = new MetadataChecks(Turn.FIRST, 2, 0, 1);

    /** When the metadata of a new object is checked. */
    public enum Turn {
        /** Before the kind's own rules, as for almost all. */
        FIRST,
        /** After them. */
        LAST,
        /** After them, and only when they found nothing. */
        WHEN_VALID
    }
}
