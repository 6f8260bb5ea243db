package io.davit.registry.rbac;

import io.davit.rbac.Action;
import io.davit.rbac.Authorizer;
import io.davit.registry.admission.AdmissionPlugin;
import io.davit.registry.admission.Attributes;
import io.davit.registry.admission.Operation;

/**
 * Requires the {@code create} verb when an update or apply creates an object. A POST has already been authorized for
 * it.
 */
public final class CreateOnUpdateAuthorization implements AdmissionPlugin {

    private final Authorizer authorizer;

    public CreateOnUpdateAuthorization(Authorizer authorizer) {
        this.authorizer = authorizer;
    }

    @Override
    public String name() {
        return "RightToCreate";
    }

    @Override
    public boolean isOptional() {
        return false;
    }

    @Override
    public void validate(Attributes attributes) {
        if (attributes.operation() == Operation.CREATE
                && attributes.target().subresource().isEmpty()) {
            authorizer.require(
                    attributes.caller(),
                    new Action.OnResource(
                            "create",
                            attributes.target().groupResource().group(),
                            attributes.target().groupResource().resource(),
                            "",
                            attributes.namespace(),
                            attributes.name()));
        }
    }
}
