package io.davit.registry.extension;

import io.davit.rbac.Authorizer;
import io.davit.registry.admission.AdmissionPlugin;
import io.davit.registry.admission.Attributes;
import io.davit.registry.policy.VersionedAdmissionRequest;
import io.davit.registry.resource.Catalog;
import java.util.List;

/** Adapts an application's {@link AdmissionStep} to an admission plugin. */
public final class AddedStep implements AdmissionPlugin {

    private final AdmissionStep step;
    private final Catalog catalog;
    private final Authorizer authorizer;

    private AddedStep(AdmissionStep step, Catalog catalog, Authorizer authorizer) {
        this.step = step;
        this.catalog = catalog;
        this.authorizer = authorizer;
    }

    /**
     * @param first whether to return the steps that run before the built-in plugins, or those that run after them
     */
    public static List<AdmissionPlugin> all(
            List<AdmissionStep> steps, boolean first, Catalog catalog, Authorizer authorizer) {
        return steps.stream()
                .filter(step -> step.isFirst() == first)
                .<AdmissionPlugin>map(step -> new AddedStep(step, catalog, authorizer))
                .toList();
    }

    @Override
    public String name() {
        return step.name();
    }

    @Override
    public void admit(Attributes attributes) {
        AdmissionRequest request = toAdmissionRequest(attributes);
        if (attributes.object() != null && appliesTo(attributes, request)) {
            step.mutate(request);
            request.commitChanges();
        }
    }

    @Override
    public void validate(Attributes attributes) {
        AdmissionRequest request = toAdmissionRequest(attributes);
        if (appliesTo(attributes, request)) {
            step.validate(request);
        }
    }

    private AdmissionRequest toAdmissionRequest(Attributes attributes) {
        return new AdmissionRequest(attributes, new VersionedAdmissionRequest(attributes, catalog, authorizer));
    }

    /** The server's own writes are exempt, because rejecting them would prevent startup. */
    private boolean appliesTo(Attributes attributes, AdmissionRequest request) {
        return !attributes.isSystemRequest() && step.handles(request);
    }
}
