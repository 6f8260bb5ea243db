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
        AdmissionChain admissionChain,
        Map<GroupResource, WriteHook> hooks,
        MetadataInitializer metadataInitializer,
        FieldManagement fieldManagement,
        SizeLimits sizeLimits,
        MemoryAdmission memoryAdmission,
        RevisionAuthors revisionAuthors) {

    /** Returns the write hook for a resource. */
    WriteHook hookFor(ResourceTarget target) {
        return hooks.getOrDefault(target.groupResource(), WriteHook.NONE);
    }
}
