package io.davit.test.controllers.generated;

import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** An external service that issues the IDs of its accounts. Each later request needs the ID of an open one. */
final class AccountService {

    private final Map<String, String> methodsById;
    private final Consumer<String> misuse;

    /** The IDs that the operator has passed on, so that it must have stored them. */
    private final Set<String> known = new HashSet<>();

    /** @param methodsById the open accounts, each with the method that has created it */
    AccountService(Map<String, String> methodsById, Consumer<String> misuse) {
        this.methodsById = methodsById;
        this.misuse = misuse;
    }

    /** Returns the ID of a method's account, which is created unless it exists. */
    String open(String method, String idempotencyKey, Optional<String> previousId) {
        if (previousId.isPresent()) {
            use(method, previousId.get());
            return previousId.get();
        }
        String id = idOf(idempotencyKey);
        if (known.contains(id)) {
            misuse.accept(method + " has lost its ID");
        } else if (!methodsById.containsKey(id) && methodsById.containsValue(method)) {
            misuse.accept(method + " has created a second account");
        }
        methodsById.put(id, method);
        return id;
    }

    void use(String method, String id) {
        known.add(id);
        if (!methodsById.containsKey(id)) {
            misuse.accept(method + " has used a closed account");
        }
    }

    /** Searches by the key only if the response with the ID was lost. */
    void close(String method, String idempotencyKey, Optional<String> id) {
        if (id.isEmpty() && known.contains(idOf(idempotencyKey)) && methodsById.containsKey(idOf(idempotencyKey))) {
            misuse.accept(method + " has not received the ID");
        }
        methodsById.remove(id.orElse(idOf(idempotencyKey)));
    }

    private static String idOf(String idempotencyKey) {
        return "id-" + idempotencyKey;
    }
}
