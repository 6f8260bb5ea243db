package io.davit.generator.change;

/**
 * A CRD change that makes stored objects lose data, fail validation, or become inaccessible.
 *
 * @param place the location, such as {@code webpages.example.com v1 spec.host}
 * @param problem the effect of the change
 * @param remedy what to do instead
 */
public record BreakingChange(String place, String problem, String remedy) {

    @Override
    public String toString() {
        return place + " " + problem + "; " + remedy;
    }
}
