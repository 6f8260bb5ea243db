package io.davit.kinds.openapi;

import io.davit.model.GroupVersion;

/** Derives operation IDs and tags from a group version. */
final class OperationNames {

    private OperationNames() {}

    /** Returns a name such as {@code CoreV1}, {@code RbacAuthorizationV1} or {@code StableExampleComV1}. */
    static String camelCaseGroupVersion(GroupVersion groupVersion) {
        return camelCaseGroup(groupVersion.group()) + capitalize(groupVersion.version());
    }

    static String camelCaseGroup(String group) {
        StringBuilder name = new StringBuilder();
        for (String part : shortGroup(group).split("[.-]")) {
            name.append(capitalize(part));
        }
        return name.toString();
    }

    /** Returns a tag such as {@code core_v1} or {@code rbacAuthorization_v1}. */
    static String tag(GroupVersion groupVersion) {
        return groupTag(groupVersion.group()) + "_" + groupVersion.version();
    }

    static String groupTag(String group) {
        String name = camelCaseGroup(group);
        return Character.toLowerCase(name.charAt(0)) + name.substring(1);
    }

    private static String shortGroup(String group) {
        if (group.isEmpty()) {
            return "core";
        }
        String suffix = ".k8s.io";
        return group.endsWith(suffix) ? group.substring(0, group.length() - suffix.length()) : group;
    }

    /** Adds the indefinite article, as in {@code a Pod} and {@code an Event}. {@code Endpoints} has none. */
    static String withIndefiniteArticle(String kind) {
        if (kind.endsWith("s") && !kind.endsWith("ss")) {
            return kind;
        }
        return ("AEIOU".indexOf(Character.toUpperCase(kind.charAt(0))) >= 0 ? "an " : "a ") + kind;
    }

    static String capitalize(String word) {
        return word.isEmpty() ? word : Character.toUpperCase(word.charAt(0)) + word.substring(1);
    }
}
