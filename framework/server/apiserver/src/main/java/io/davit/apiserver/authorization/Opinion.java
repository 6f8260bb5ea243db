package io.davit.apiserver.authorization;

import io.davit.rbac.Decision;

/** What one of several authorizers says. */
sealed interface Opinion {

    /** Nobody else is asked. */
    record Decided(Decision decision) implements Opinion {}

    /**
     * Others may allow it.
     *
     * @param reason why this one does not; may be empty
     * @param failure what went wrong; empty when nothing did
     */
    record None(String reason, String failure) implements Opinion {}

    /** An allowing decision stands; where it allows nothing, others may. */
    static Opinion of(Decision decision) {
        return decision instanceof Decision.Deny(String reason, String failure)
                ? new None(reason, failure)
                : new Decided(decision);
    }
}
