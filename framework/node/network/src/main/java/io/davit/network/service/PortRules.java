package io.davit.network.service;

/** The inputs of a node's rules for one Service port. */
public record PortRules(Frontend frontend, UsableEndpoints usableEndpoints) {

    /** Returns whether external traffic has its own rules. */
    boolean hasExternalRules() {
        return frontend.isExternallyAccessible();
    }
}
