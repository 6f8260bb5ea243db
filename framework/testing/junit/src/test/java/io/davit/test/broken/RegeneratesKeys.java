package io.davit.test.broken;

import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/** Keeps encryption keys only in memory, and so replaces them at each restart. */
@Operator
class RegeneratesKeys {

    private final Map<String, UUID> keysByOrderUid = new ConcurrentHashMap<>();

    @Desired
    Secret key(Order order) {
        UUID key = keysByOrderUid.computeIfAbsent(order.getMetadata().getUid(), any -> UUID.randomUUID());
        return new SecretBuilder().addToStringData("key", key.toString()).build();
    }
}
