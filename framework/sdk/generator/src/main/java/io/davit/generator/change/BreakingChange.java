package io.davit.generator.change;

/**
 * A change since the last release that makes existing objects lose data, fail validation, or become inaccessible or orphaned.
 *
 * @param location the location, such as {@code webpages.example.com v1 spec.host}
 * @param problem the effect of the change
 * @param remedy what to do instead
 */
public record BreakingChange(String location, String problem, String remedy, Impact impact) {

    /** How much harm a change does, the most first. */
    public enum Impact {
        /** Data or objects are lost or become inaccessible. */
        LOSS,
        /** Only objects with certain values are rejected or get another default. */
        RESTRICTION
    }

    BreakingChange(String location, String problem, String remedy) {
        this(location, problem, remedy, Impact.LOSS);
    }

    @Override
    public String toString() {
        return location + " " + problem + "; " + remedy;
    }
}
