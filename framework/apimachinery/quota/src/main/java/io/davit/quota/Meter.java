package io.davit.quota;

import io.davit.model.GroupResource;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Measures how much of a quota objects of one kind use. */
public interface Meter {

    /** The meter of a resource: what has none of its own is counted. */
    static Meter of(GroupResource resource) {
        Meter special = Meters.SPECIAL.get(resource);
        return special == null ? new CountMeter(resource) : special;
    }

    /** The name under which quotas count the objects of any resource: {@code count/<plural>.<group>}. */
    static String count(GroupResource resource) {
        return "count/"
                + (resource.group().isEmpty() ? resource.resource() : resource.resource() + "." + resource.group());
    }

    /** Whether objects of this kind use a resource that a quota names. */
    boolean counts(String resource);

    /** Whether an object is what a scope, a requirement with scopeName, operator and values, wants. */
    default boolean inScope(JsonNode scope, ObjectNode object) {
        return false;
    }

    /** What an object must state, since a quota counts it, and does not: {@code cpu for: a,b; memory for: a}, or nothing. */
    default String missing(Set<String> counted, ObjectNode object) {
        return "";
    }

    /** What an object uses. */
    Amounts usage(ObjectNode object);

    /** Whether every object uses the same, so that its metadata are enough to count it. */
    default boolean countsOnly() {
        return false;
    }
}
