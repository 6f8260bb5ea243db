package io.davit.apiserver.authorization;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The authorizer types, named as in kube-apiserver. */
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

    /** Returns null for an unknown name. */
    public static @Nullable AuthorizerType of(String word) {
        return Arrays.stream(values())
                .filter(each -> each.word.equals(word))
                .findFirst()
                .orElse(null);
    }
}
