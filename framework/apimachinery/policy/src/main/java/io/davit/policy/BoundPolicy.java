package io.davit.policy;

import java.util.List;

/** A policy with its bindings. */
public record BoundPolicy<P extends Policy>(P policy, List<PolicyBinding> bindings) {

    public BoundPolicy {
        bindings = List.copyOf(bindings);
    }
}
