package io.davit.registry.admission;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The per-request state that lets mutating plugins be reinvoked after later plugins change the object.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/#reinvocation-policy">Reinvocation
 *     policy</a>
 */
public final class ReinvocationContext {

    private final Map<Class<?>, Object> memories = new HashMap<>();
    private boolean asked;
    private boolean again;

    /** Requests a second pass of all mutating plugins. */
    public void requestReinvocation() {
        asked = true;
    }

    /** Returns whether this is the second pass. */
    public boolean isReinvocation() {
        return again;
    }

    /** Returns the state that a plugin keeps between passes, creating it on first use. */
    public <T> T memory(Class<T> type, Supplier<T> fresh) {
        return type.cast(memories.computeIfAbsent(type, missing -> fresh.get()));
    }

    /** Starts the second pass if it was requested and has not run yet. */
    boolean begin() {
        boolean begins = asked && !again;
        again = again || begins;
        return begins;
    }
}
