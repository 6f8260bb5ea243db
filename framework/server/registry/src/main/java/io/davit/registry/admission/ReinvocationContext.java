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

    private final Map<Class<?>, Object> pluginStates = new HashMap<>();
    private boolean reinvocationRequested;
    private boolean reinvoking;

    /** Requests a second pass of all mutating plugins. */
    public void requestReinvocation() {
        reinvocationRequested = true;
    }

    /** Returns whether this is the second pass. */
    public boolean isReinvocation() {
        return reinvoking;
    }

    /** Returns the state that a plugin keeps between passes, creating it on first use. */
    public <T> T pluginState(Class<T> type, Supplier<T> factory) {
        return type.cast(pluginStates.computeIfAbsent(type, missing -> factory.get()));
    }

    /** Starts the second pass if it was requested and has not run yet. */
    boolean beginReinvocation() {
        boolean begins = reinvocationRequested && !reinvoking;
        reinvoking = reinvoking || begins;
        return begins;
    }
}
