package io.davit.admin.audit;

import tools.jackson.databind.JsonNode;

/**
 * A container image reference.
 *
 * @param name the last segment of the repository, which registry mirrors preserve
 * @param tag the tag, or empty
 * @param pinned whether the reference has a digest
 */
record ImageReference(String name, String tag, boolean pinned) {

    static ImageReference of(JsonNode container) {
        String[] reference = container.path("image").asString("").split("@", 2);
        String[] last =
                reference[0].substring(reference[0].lastIndexOf('/') + 1).split(":", 2);
        return new ImageReference(last[0], last.length == 2 ? last[1] : "", reference.length == 2);
    }

    /** Returns whether the reference is not pinned to a version. */
    boolean floats() {
        return !pinned && (tag.isEmpty() || tag.equals("latest"));
    }
}
