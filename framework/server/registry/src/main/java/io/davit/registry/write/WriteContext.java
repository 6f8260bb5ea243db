package io.davit.registry.write;

import io.davit.model.GroupResource;
import io.davit.registry.admission.AdmissionChain;
import io.davit.registry.request.ResourceTarget;
import java.util.Map;

/**
 * The dependencies that all writes share.
 *
 * @param hooks the write hooks by resource
 */
record WriteContext(
        AdmissionChain admission,
        Map<GroupResource, WriteHook> hooks,
        MetadataInitializer metadata,
        FieldManagement fieldManagement,
        SizeLimits limits,
        RevisionAuthors authors) {

    /** Returns the write hook for a resource. */
    WriteHook hookFor(ResourceTarget target) {
        return hooks.getOrDefault(target.groupResource(), WriteHook.NONE);
    }
}
