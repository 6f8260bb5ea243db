package io.davit.admission.verdict;

import io.davit.cel.Authorizer;

/** The CEL {@code authorizer} used without a cluster, which allows nothing. */
public record DenyAllAuthorizer() implements Authorizer {

    @Override
    public Decision authorize(Attributes attributes) {
        return new Decision(false, "", null);
    }

    @Override
    public Authorizer forServiceAccount(String namespace, String name) {
        return this;
    }
}
