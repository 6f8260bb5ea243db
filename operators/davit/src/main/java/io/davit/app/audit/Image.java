package io.davit.app.audit;

import tools.jackson.databind.JsonNode;

/**
 * The reference of a container's image.
 *
 * @param name the last part of its repository, which mirrors keep
 * @param tag empty without one
 * @param pinned whether it has a digest
 */
record Image(String name, String tag, boolean pinned) {

    static Image of(JsonNode container) {
        String[] reference = container.path("image").asString("").split("@", 2);
        String[] last =
                reference[0].substring(reference[0].lastIndexOf('/') + 1).split(":", 2);
        return new Image(last[0], last.length == 2 ? last[1] : "", reference.length == 2);
    }

    /** Whether the reference leaves open which version runs. */
    boolean floats() {
        return !pinned && (tag.isEmpty() || tag.equals("latest"));
    }
}
