package org.example.postgres;

import static io.davit.operator.Resources.text;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.util.Optional;
import java.util.UUID;

record Credentials(String username, String password) {

    static Credentials of(Secret secret) {
        return new Credentials(text(secret, "username"), text(secret, "password"));
    }

    /** Generates a password, unless the previous Secret has one. */
    static Secret generate(String username, Optional<Secret> previous) {
        String password = previous.map(it -> text(it, "password")).orElse(UUID.randomUUID().toString());
        return new SecretBuilder()
                .addToStringData("username", username)
                .addToStringData("password", password)
                .build();
    }
}
