package io.davit.registry.admission;

import io.davit.model.GroupResource;
import io.davit.model.GroupVersionResource;
import io.davit.model.error.ApiException;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.meta.Meta;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Allows ResourceClaims to request admin access only in namespaces that are labeled for it.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/concepts/scheduling-eviction/dynamic-resource-allocation/#admin-access">Admin
 *     access</a>
 */
public final class DeviceAdminAccess implements AdmissionPlugin {

    private static final GroupVersionResource NAMESPACES_RESOURCE = new GroupVersionResource("", "v1", "namespaces");
    private static final String API_GROUP = "resource.k8s.io";
    private static final String ADMIN_ACCESS_LABEL = "resource.kubernetes.io/admin-access";
    private static final GroupResource RESOURCE_CLAIMS_RESOURCE = new GroupResource(API_GROUP, "resourceclaims");
    private static final String MISSING_LABEL_MESSAGE =
            "admin access to devices requires the `" + ADMIN_ACCESS_LABEL + ": true` label on the containing namespace";

    private final AdmissionLister admissionLister;

    public DeviceAdminAccess(AdmissionLister admissionLister) {
        this.admissionLister = admissionLister;
    }

    @Override
    public String name() {
        return "DeviceAdminAccess";
    }

    @Override
    public void validate(Attributes attributes) {
        ObjectNode object = attributes.object();
        ObjectNode old = attributes.old();
        if (object != null
                && old != null
                && isResourceClaimStatusUpdate(attributes)
                && !old.path("status").hasNonNull("allocation")) {
            checkAllocation(attributes, object);
        }
        if (attributes.operation() != Operation.CREATE || object == null) {
            return;
        }
        if (attributes.matchesResource(API_GROUP, "resourceclaims")) {
            checkDeviceRequests(attributes, "ResourceClaim", object, object.path("spec"));
        } else if (attributes.matchesResource(API_GROUP, "resourceclaimtemplates")) {
            checkDeviceRequests(
                    attributes,
                    "ResourceClaimTemplate",
                    object,
                    object.path("spec").path("spec"));
        }
    }

    private void checkDeviceRequests(Attributes attributes, String kind, ObjectNode object, JsonNode spec) {
        FieldErrors errors = new FieldErrors();
        JsonNode requests = spec.path("devices").path("requests");
        for (int i = 0; i < requests.size(); i++) {
            if (requests.path(i).path("exactly").path("adminAccess").asBoolean(false)) {
                errors.forbidden(
                        FieldPath.of("spec", "devices", "requests").index(i).child("adminAccess"),
                        MISSING_LABEL_MESSAGE);
            }
        }
        requireAdminAccessLabel(attributes, kind, object, errors);
    }

    private static boolean isResourceClaimStatusUpdate(Attributes attributes) {
        return attributes.target().groupResource().equals(RESOURCE_CLAIMS_RESOURCE)
                && attributes.target().subresource().equals("status");
    }

    private void checkAllocation(Attributes attributes, ObjectNode claim) {
        FieldErrors errors = new FieldErrors();
        JsonNode results = claim.at("/status/allocation/devices/results");
        for (int i = 0; i < results.size(); i++) {
            if (results.path(i).path("adminAccess").asBoolean(false)) {
                errors.forbidden(
                        FieldPath.of("status", "allocation", "devices", "results")
                                .index(i)
                                .child("adminAccess"),
                        MISSING_LABEL_MESSAGE);
            }
        }
        requireAdminAccessLabel(attributes, "ResourceClaim", claim, errors);
    }

    private void requireAdminAccessLabel(Attributes attributes, String kind, ObjectNode object, FieldErrors errors) {
        if (!errors.isEmpty() && !allowsAdminAccess(attributes.target().namespace())) {
            throw ApiException.invalid(API_GROUP, kind, Meta.of(object).name(), errors.causes());
        }
    }

    private boolean allowsAdminAccess(String namespace) {
        ObjectNode found = admissionLister.find(NAMESPACES_RESOURCE, namespace);
        return found != null && "true".equals(Meta.of(found).labels().get(ADMIN_ACCESS_LABEL));
    }
}
