package io.davit.admission.verdict;

import io.davit.cel.Authorizer;

/** Answers {@code authorizer} in expressions where no cluster can be asked. */
public record NoRights() implements Authorizer {

    @Override
    public Decision authorize(Attributes attributes) {
        return new Decision(false, "", null);
    }

    @Override
    public Authorizer forServiceAccount(String namespace, String name) {
        return this;
    }
}
