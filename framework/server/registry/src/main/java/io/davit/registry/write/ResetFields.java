package io.davit.registry.write;

import io.davit.model.GroupResource;
import io.davit.patch.fields.FieldSet;
import io.davit.registry.request.ResourceTarget;
import java.util.Map;
import java.util.Set;

/**
 * The fields that a write ignores, and that its manager therefore does not own: the status for the main resource, and
 * everything else for the status subresource.
 */
final class ResetFields {

    private static final FieldSet EMPTY = new FieldSet();
    private static final FieldSet STATUS_FIELDS = FieldSet.ofFields("status");
    private static final FieldSet SPEC_FIELDS = FieldSet.ofFields("spec");
    private static final FieldSet SPEC_AND_METADATA_FIELDS = FieldSet.ofFields("spec", "metadata");

    /** The groups in which all status writes preserve the metadata. */
    private static final Set<String> METADATA_PRESERVING_GROUPS = Set.of(
            "resource.k8s.io",
            "flowcontrol.apiserver.k8s.io",
            "internal.apiserver.k8s.io",
            "apiregistration.k8s.io",
            "admissionregistration.k8s.io",
            "storagemigration.k8s.io");

    /** The status writes that reset other fields than just the spec. */
    private static final Map<GroupResource, FieldSet> STATUS_RESET_FIELDS = Map.of(
            new GroupResource("apps", "deployments"),
            FieldSet.ofFields("spec", "metadata.labels"),
            new GroupResource("", "pods"),
            FieldSet.ofFields("spec", "metadata.deletionTimestamp", "metadata.ownerReferences"),
            new GroupResource("networking.k8s.io", "servicecidrs"),
            SPEC_AND_METADATA_FIELDS,
            new GroupResource("storage.k8s.io", "volumeattachments"),
            SPEC_AND_METADATA_FIELDS,
            new GroupResource("scheduling.k8s.io", "podgroups"),
            SPEC_AND_METADATA_FIELDS,
            new GroupResource("certificates.k8s.io", "certificatesigningrequests"),
            FieldSet.ofFields("spec", "status.conditions"));

    private ResetFields() {}

    static FieldSet forTarget(ResourceTarget target) {
        GroupResource resource = target.groupResource();
        boolean isCsr = resource.equals(new GroupResource("certificates.k8s.io", "certificatesigningrequests"));
        return switch (target.subresource()) {
            case "status" -> {
                FieldSet other = STATUS_RESET_FIELDS.get(resource);
                if (other != null) {
                    yield other;
                }
                boolean all = target.servedVersion().definition().isCustomResource()
                        || METADATA_PRESERVING_GROUPS.contains(resource.group());
                yield all ? SPEC_AND_METADATA_FIELDS : SPEC_FIELDS;
            }
            case "approval" -> FieldSet.ofFields("spec", "status.certificate");
            case "" -> {
                boolean status = target.servedVersion().definition().subresource("status") != null;
                // the spec of a CertificateSigningRequest is immutable, so it has no manager
                yield isCsr ? FieldSet.ofFields("spec", "status") : status ? STATUS_FIELDS : EMPTY;
            }
            default -> STATUS_FIELDS;
        };
    }
}
