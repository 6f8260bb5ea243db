package io.davit.controllers.bootstrap;

import io.fabric8.kubernetes.api.model.Secret;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Base64;
import java.util.Optional;

/**
 * A bootstrap token Secret.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/bootstrap-tokens/">Bootstrap tokens</a>
 */
record BootstrapToken(Secret source) {

    static final String FIELD_SELECTOR = "metadata.namespace=kube-system,type=bootstrap.kubernetes.io/token";

    String id() {
        return decodeDataValue("token-id");
    }

    String secret() {
        return decodeDataValue("token-secret");
    }

    /** Returns empty for a token that never expires. An invalid time counts as past, as it does for authentication. */
    Optional<Instant> expiration() {
        String text = decodeDataValue("expiration");
        try {
            return text.isEmpty()
                    ? Optional.empty()
                    : Optional.of(OffsetDateTime.parse(text).toInstant());
        } catch (DateTimeException invalid) {
            return Optional.of(Instant.EPOCH);
        }
    }

    boolean canSign(Instant now) {
        return id().matches("[a-z0-9]{6}")
                && source.getMetadata().getName().equals("bootstrap-token-" + id())
                && !secret().isEmpty()
                && decodeDataValue("usage-bootstrap-signing").equals("true")
                && expiration().map(now::isBefore).orElse(true);
    }

    private String decodeDataValue(String key) {
        String encoded = source.getData() == null ? "" : source.getData().getOrDefault(key, "");
        return new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
    }

    /** Omits the secret. */
    @Override
    public String toString() {
        return source.getMetadata().getName();
    }
}
