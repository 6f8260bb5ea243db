package io.davit.apiserver.authorization;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Which authorizers there are, by the names that kube-apiserver gives them. */
public enum AuthorizerType {
    ALWAYS_ALLOW("AlwaysAllow"),
    ALWAYS_DENY("AlwaysDeny"),
    NODE("Node"),
    RBAC("RBAC"),
    WEBHOOK("Webhook");

    private final String word;

    AuthorizerType(String word) {
        this.word = word;
    }

    public String word() {
        return word;
    }

    /** Null when there is none of this name. */
    public static @Nullable AuthorizerType of(String word) {
        return Arrays.stream(values())
                .filter(each -> each.word.equals(word))
                .findFirst()
                .orElse(null);
    }
}
