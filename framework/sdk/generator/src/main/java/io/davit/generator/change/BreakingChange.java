package io.davit.generator.change;

/**
 * A change after which stored objects lose data, are refused, or cannot be reached.
 *
 * @param place such as {@code webpages.example.com v1 spec.host}
 * @param problem what happens
 * @param remedy what to do instead
 */
public record BreakingChange(String place, String problem, String remedy) {

    @Override
    public String toString() {
        return place + " " + problem + "; " + remedy;
    }
}
