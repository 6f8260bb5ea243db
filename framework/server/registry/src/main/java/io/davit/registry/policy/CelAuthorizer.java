package io.davit.registry.policy;

import io.davit.cel.Authorizer;
import io.davit.rbac.Action;
import io.davit.registry.request.Caller;

/** The {@code authorizer} variable in CEL expressions, backed by the request authorizer. Selectors are ignored. */
record CelAuthorizer(io.davit.rbac.Authorizer delegate, Caller caller) implements Authorizer {

    @Override
    public Decision authorize(Attributes attributes) {
        io.davit.rbac.Decision decision = delegate.decide(caller, toAction(attributes));
        String failure = decision instanceof io.davit.rbac.Decision.Deny denied ? denied.failure() : "";
        return new Decision(decision.allowed(), decision.reason(), failure.isEmpty() ? null : failure);
    }

    @Override
    public Authorizer forServiceAccount(String namespace, String name) {
        return new CelAuthorizer(delegate, Caller.serviceAccount(namespace, name));
    }

    private static Action toAction(Attributes attributes) {
        return switch (attributes) {
            case Path path -> new Action.OnPath(path.verb(), path.path());
            case Resource on ->
                new Action.OnResource(
                        on.verb(),
                        on.group(),
                        on.resource(),
                        on.subresource(),
                        on.namespace(),
                        on.name(),
                        "",
                        on.fieldSelector(),
                        on.labelSelector());
        };
    }
}
