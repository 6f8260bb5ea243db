package io.davit.registry.write;

import io.davit.model.GroupResource;
import io.davit.registry.admission.AdmissionChain;
import io.davit.registry.request.Target;
import java.util.Map;

/**
 * What all writes share.
 *
 * @param hooks by resource
 */
record WriteContext(
        AdmissionChain admission,
        Map<GroupResource, Hook> hooks,
        NewMetadata metadata,
        FieldManagement managers,
        SizeLimits limits,
        Authors authors) {

    /** What the kind needs done beside its own object. */
    Hook hook(Target target) {
        return hooks.getOrDefault(target.groupResource(), Hook.NONE);
    }
}
