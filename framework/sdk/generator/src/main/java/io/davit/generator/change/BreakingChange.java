package io.davit.generator.change;

/**
 * A change since the last release that makes existing objects lose data, fail validation, or become inaccessible or orphaned.
 *
 * @param location the location, such as {@code webpages.example.com v1 spec.host}
 * @param problem the effect of the change
 * @param remedy what to do instead
 */
public record BreakingChange(String location, String problem, String remedy) {

    @Override
    public String toString() {
        return location + " " + problem + "; " + remedy;
    }
}
