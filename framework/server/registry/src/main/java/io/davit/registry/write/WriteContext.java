package io.davit.registry.write;

import io.davit.model.GroupResource;
import io.davit.registry.admission.AdmissionChain;
import io.davit.registry.request.Target;
import java.util.Map;

/**
 * The dependencies that all writes share.
 *
 * @param hooks the write hooks by resource
 */
record WriteContext(
        AdmissionChain admission,
        Map<GroupResource, Hook> hooks,
        NewMetadata metadata,
        FieldManagement managers,
        SizeLimits limits,
        Authors authors) {

    /** Returns the write hook for a resource. */
    Hook hook(Target target) {
        return hooks.getOrDefault(target.groupResource(), Hook.NONE);
    }
}
