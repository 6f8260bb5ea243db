package io.davit.console;

import io.davit.model.json.Json;
import io.davit.registry.request.Caller;
import io.davit.storage.Entry;
import io.davit.storage.Store;

/** A random key that all servers on a store share. It is created on first use, and all methods block. */
record ServerKey(Store store) {

    private static final String PATH = ConsoleStorage.KEY_PREFIX + "login-key";

    String get() {
        Entry stored = store.get(PATH).orElseGet(() -> {
            store.compareAndSet(PATH, 0, Json.bytes(Json.object().put("key", RandomSecrets.newToken())));
            return store.get(PATH).orElseThrow();
        });
        return Json.parse(stored.value()).path("key").asString();
    }

    /** Returns a 256-bit key in hexadecimal, which is the same for all sessions of a user. */
    String deriveFor(Caller user) {
        return RandomSecrets.sha256Hex(
                Json.bytes(Json.array().add(user.name()).add(user.uid()).add(get())));
    }
}
