package io.davit.console;

import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;
import java.time.Clock;
import java.time.Duration;

/**
 * Encrypts the secrets of a login in progress, so that the browser can keep them. The servers store only their common
 * key, so unauthenticated clients can neither exhaust storage nor evict the logins of others.
 */
final class PendingLoginEncryptor {

    private static final Duration LIFETIME = Duration.ofMinutes(15);

    private final ServerKey key;
    private final Clock clock;

    private record ExpiringLogin(String login, long notAfter) {}

    PendingLoginEncryptor(ConsoleStorage storage) {
        this.key = new ServerKey(storage.store());
        this.clock = storage.clock();
    }

    String encrypt(String login) {
        return encryptor().encrypt(new ExpiringLogin(login, clock.millis() + LIFETIME.toMillis()));
    }

    String decrypt(String encrypted) {
        ExpiringLogin expiring = encryptor()
                .decrypt(encrypted, ExpiringLogin.class)
                .orElseThrow(
                        () -> new ApiException(Reason.UNAUTHORIZED, "this console did not start the login; try again"));
        if (clock.millis() > expiring.notAfter()) {
            throw new ApiException(
                    Reason.UNAUTHORIZED, "the login took more than " + LIFETIME.toMinutes() + " minutes; try again");
        }
        return expiring.login();
    }

    private JsonEncryptor encryptor() {
        return new JsonEncryptor(key.get());
    }
}
