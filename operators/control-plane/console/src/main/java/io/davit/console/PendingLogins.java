package io.davit.console;

import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;
import io.davit.model.json.Json;
import io.davit.storage.Entry;
import io.davit.storage.Store;
import java.time.Clock;
import java.time.Duration;

/**
 * Encrypts the secrets of a login in progress, so that the browser can keep them. The servers store only their common
 * key, so unauthenticated clients can neither exhaust storage nor evict the logins of others.
 */
final class PendingLogins {

    private static final String KEY = ConsoleStorage.PREFIX + "login-key";
    private static final Duration LIFETIME = Duration.ofMinutes(15);

    private final Store store;
    private final Clock clock;

    private record Expiring(String login, long notAfter) {}

    PendingLogins(ConsoleStorage storage) {
        this.store = storage.store();
        this.clock = storage.clock();
    }

    String encrypt(String login) {
        return encryptor().encrypt(new Expiring(login, clock.millis() + LIFETIME.toMillis()));
    }

    String decrypt(String encrypted) {
        Expiring expiring = encryptor()
                .decrypt(encrypted, Expiring.class)
                .orElseThrow(
                        () -> new ApiException(Reason.UNAUTHORIZED, "this console did not start the login; try again"));
        if (clock.millis() > expiring.notAfter()) {
            throw new ApiException(
                    Reason.UNAUTHORIZED, "the login took more than " + LIFETIME.toMinutes() + " minutes; try again");
        }
        return expiring.login();
    }

    private JsonEncryptor encryptor() {
        Entry stored = store.get(KEY).orElseGet(() -> {
            store.compareAndSet(KEY, 0, Json.bytes(Json.object().put("key", RandomSecrets.newToken())));
            return store.get(KEY).orElseThrow();
        });
        return new JsonEncryptor(Json.parse(stored.value()).path("key").asString());
    }
}
