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

    private final String value;

    AuthorizerType(String value) {
        this.value = value;
    }

    public String value() {
        return value;
    }

    /** Returns null for an unknown name. */
    public static @Nullable AuthorizerType fromValue(String value) {
        return Arrays.stream(values())
                .filter(each -> each.value.equals(value))
                .findFirst()
                .orElse(null);
    }
}
