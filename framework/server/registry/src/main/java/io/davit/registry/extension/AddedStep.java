package io.davit.registry.extension;

import io.davit.policy.MatchedVersion;
import io.davit.rbac.Authorizer;
import io.davit.registry.admission.AdmissionPlugin;
import io.davit.registry.admission.Attributes;
import io.davit.registry.policy.VersionedAdmissionRequest;
import io.davit.registry.resource.Catalog;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Adapts an application's {@link AdmissionStep} to an admission plugin.
 *
 * <p>The step is called once for each served version. It does not declare the version that it was written for, so a
 * client could otherwise bypass it by choosing another.
 */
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
        if (attributes.object() != null) {
            forEachVersion(attributes, request -> {
                step.mutate(request);
                request.commitChanges();
            });
        }
    }

    @Override
    public void validate(Attributes attributes) {
        forEachVersion(attributes, step::validate);
    }

    /**
     * Calls the step for the version of the request and then for each other one, because a client can choose the version
     * whose fields the step does not read. The server's own writes are exempt, because rejecting them would prevent
     * startup.
     */
    private void forEachVersion(Attributes attributes, Consumer<AdmissionRequest> call) {
        if (attributes.isSystemRequest()) {
            return;
        }
        VersionedAdmissionRequest versioned = new VersionedAdmissionRequest(attributes, catalog, authorizer);
        List<MatchedVersion> versions = new ArrayList<>(List.of(versioned.requestVersion()));
        versions.addAll(versioned.equivalentVersions());
        for (MatchedVersion version : versions) {
            AdmissionRequest request = new AdmissionRequest(attributes, versioned, version);
            if (step.handles(request)) {
                call.accept(request);
            }
        }
    }
}
