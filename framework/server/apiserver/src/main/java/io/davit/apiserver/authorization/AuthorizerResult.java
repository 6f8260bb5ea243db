package io.davit.apiserver.authorization;

import io.davit.rbac.Decision;

/** The result of one authorizer in the chain. */
sealed interface AuthorizerResult {

    /** A final decision: later authorizers are not consulted. */
    record FinalDecision(Decision decision) implements AuthorizerResult {}

    /**
     * No opinion: a later authorizer may allow the request.
     *
     * @param reason why this authorizer does not allow it; may be empty
     * @param evaluationError the error that occurred; empty if there was none
     */
    record NoOpinion(String reason, String evaluationError) implements AuthorizerResult {}

    /** Treats an allow as final, and anything else as no opinion. */
    static AuthorizerResult of(Decision decision) {
        return decision instanceof Decision.Deny(String reason, String failure)
                ? new NoOpinion(reason, failure)
                : new FinalDecision(decision);
    }
}
