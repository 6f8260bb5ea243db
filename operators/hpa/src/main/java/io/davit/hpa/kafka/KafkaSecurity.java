package io.davit.hpa.kafka;

import io.davit.hpa.http.Endpoint;
import org.jspecify.annotations.Nullable;

/**
 * The encryption and authentication of connections to Kafka.
 *
 * @param tls null for plaintext
 * @param saslMechanism the SASL mechanism; null for none
 */
public record KafkaSecurity(
        Endpoint.@Nullable Tls tls, @Nullable String saslMechanism, String username, String password) {

    @Override
    public String toString() {
        return "KafkaSecurity";
    }
}
