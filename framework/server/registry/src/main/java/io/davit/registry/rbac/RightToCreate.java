package io.davit.registry.rbac;

import io.davit.rbac.Action;
import io.davit.rbac.Authorizer;
import io.davit.registry.admission.AdmissionPlugin;
import io.davit.registry.admission.Attributes;
import io.davit.registry.admission.Operation;

/** Who makes an object by an update or an apply needs the right to create it, too; a POST was asked for it before. */
public final class RightToCreate implements AdmissionPlugin {

    private final Authorizer authorizer;

    public RightToCreate(Authorizer authorizer) {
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
