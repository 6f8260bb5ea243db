package io.davit.apiserver.authorization;

import io.davit.rbac.Decision;

/** The result of one authorizer in the chain. */
sealed interface Opinion {

    /** A final decision: later authorizers are not consulted. */
    record Decided(Decision decision) implements Opinion {}

    /**
     * No opinion: a later authorizer may allow the request.
     *
     * @param reason why this authorizer does not allow it; may be empty
     * @param evaluationError the error that occurred; empty if there was none
     */
    record NoOpinion(String reason, String evaluationError) implements Opinion {}

    /** Treats an allow as final, and anything else as no opinion. */
    static Opinion of(Decision decision) {
        return decision instanceof Decision.Deny(String reason, String failure)
                ? new NoOpinion(reason, failure)
                : new Decided(decision);
    }
}
