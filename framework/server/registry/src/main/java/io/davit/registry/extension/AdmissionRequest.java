package io.davit.registry.extension;

import io.davit.model.GroupVersionResource;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.policy.MatchedVersion;
import io.davit.registry.admission.Attributes;
import io.davit.registry.admission.Operation;
import io.davit.registry.policy.VersionedAdmissionRequest;
import io.davit.registry.request.Caller;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** A write request, as passed to an {@link AdmissionStep}. Objects are in the API version of {@link #resource}. */
public final class AdmissionRequest {

    private final Attributes attributes;
    private final VersionedAdmissionRequest versionedRequest;
    private final MatchedVersion version;
    private @Nullable ObjectNode originalObject;

    AdmissionRequest(Attributes attributes, VersionedAdmissionRequest versionedRequest, MatchedVersion version) {
        this.attributes = attributes;
        this.versionedRequest = versionedRequest;
        this.version = version;
    }

    public Operation operation() {
        return attributes.operation();
    }

    /** Returns the resource in the version of this call, which need not be the one that the client has used. */
    public GroupVersionResource resource() {
        return version.resource();
    }

    /**
     * Returns whether the request targets a resource, in any version: {@code matchesResource("apps", "deployments")},
     * {@code matchesResource("", "pods")}.
     */
    public boolean matchesResource(String group, String resource) {
        return resource().group().equals(group) && resource().resource().equals(resource);
    }

    /**
     * Returns whether this call presents a resource in one version. The step is called in that version whichever one the
     * client has used, as long as it is served.
     */
    public boolean matchesResource(String group, String version, String resource) {
        return matchesResource(group, resource) && resource().version().equals(version);
    }

    /** Returns the subresource, such as {@code scale}; empty for the main resource. */
    public String subresource() {
        return versionedRequest.subresource();
    }

    /** Returns the namespace; empty for cluster-scoped objects. */
    public String namespace() {
        return versionedRequest.namespace();
    }

    /** Returns the name; empty if it has not been generated yet, and for a deletecollection. */
    public String name() {
        return versionedRequest.name();
    }

    /** Returns the requesting user. */
    public Caller user() {
        return attributes.caller();
    }

    /** Returns whether this is a dry run, in which case a step must have no side effects. */
    public boolean dryRun() {
        return versionedRequest.dryRun();
    }

    /** Returns the new object, or for a delete the existing one. */
    public ObjectNode object() {
        ObjectNode object = versionedRequest.object(version);
        if (object == null) {
            ObjectNode old = oldObject();
            return old == null ? Json.object() : old;
        }
        if (originalObject == null) {
            originalObject = object.deepCopy();
        }
        return object;
    }

    /** Returns the existing object, or null for a create. */
    public @Nullable ObjectNode oldObject() {
        return versionedRequest.oldObject(version);
    }

    /** Sends a warning to the client, which kubectl prints. */
    public void warn(String text) {
        attributes.warn().accept(text);
    }

    /** Returns an exception to throw. The client gets a 403 that names the object and the reason. */
    public ApiException forbidden(String reason) {
        return attributes.forbidden(reason);
    }

    /** Makes this step's changes visible to later steps. */
    void commitChanges() {
        ObjectNode object = originalObject == null ? null : versionedRequest.object(version);
        if (object != null && !object.equals(originalObject)) {
            versionedRequest.replaceObject(
                    version, versionedRequest.decode(version, object).object());
        }
    }
}
