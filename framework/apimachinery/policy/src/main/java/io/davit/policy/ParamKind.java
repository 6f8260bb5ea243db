package io.davit.policy;

import io.davit.model.GroupVersionKind;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The {@code paramKind} of a policy. It may name a kind that is not served yet. */
public record ParamKind(GroupVersionKind kind) {

    /** Parses a {@code paramKind}; returns null if the policy has no parameters. */
    public static @Nullable ParamKind of(JsonNode paramKind) {
        if (!paramKind.isObject()) {
            return null;
        }
        String version = paramKind.path("apiVersion").asString("");
        int slash = version.indexOf('/');
        return new ParamKind(new GroupVersionKind(
                slash < 0 ? "" : version.substring(0, slash),
                version.substring(slash + 1),
                paramKind.path("kind").asString("")));
    }
}
