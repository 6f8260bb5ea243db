package io.davit.registry.extension;

import io.davit.model.GroupVersionResource;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.policy.MatchedVersion;
import io.davit.registry.admission.Attributes;
import io.davit.registry.admission.Operation;
import io.davit.registry.policy.AdmittedRequest;
import io.davit.registry.request.Caller;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** A write, as an {@link AdmissionStep} sees it. Objects are in the version of the request. */
public final class AdmissionRequest {

    private final Attributes attributes;
    private final AdmittedRequest seen;
    private final MatchedVersion version;
    private @Nullable ObjectNode asItCame;

    AdmissionRequest(Attributes attributes, AdmittedRequest seen) {
        this.attributes = attributes;
        this.seen = seen;
        this.version = seen.itself();
    }

    public Operation operation() {
        return attributes.operation();
    }

    public GroupVersionResource resource() {
        return version.resource();
    }

    /** Whether it is about a resource, in whichever version: {@code isAbout("apps", "deployments")}, {@code isAbout("", "pods")}. */
    public boolean isAbout(String group, String resource) {
        return resource().group().equals(group) && resource().resource().equals(resource);
    }

    /** Such as {@code scale}; empty for the object itself. */
    public String subresource() {
        return seen.subresource();
    }

    /** Empty for what is in no namespace. */
    public String namespace() {
        return seen.namespace();
    }

    /** Empty while the name is not made yet, and when a whole collection is deleted. */
    public String name() {
        return seen.name();
    }

    /** Who makes the request. */
    public Caller user() {
        return attributes.caller();
    }

    /** Whether nothing will be stored: then a step leaves no traces elsewhere. */
    public boolean dryRun() {
        return seen.dryRun();
    }

    /** The object as it is going to be; of a deletion, as it was. */
    public ObjectNode object() {
        ObjectNode object = seen.object(version);
        if (object == null) {
            ObjectNode old = oldObject();
            return old == null ? Json.object() : old;
        }
        if (asItCame == null) {
            asItCame = object.deepCopy();
        }
        return object;
    }

    /** The object before; null for a creation. */
    public @Nullable ObjectNode oldObject() {
        return seen.oldObject(version);
    }

    /** Shows the client a warning, as kubectl prints it. */
    public void warn(String text) {
        attributes.warn().accept(text);
    }

    /** To be thrown: the client gets a 403 that names the object and the reason. */
    public ApiException refusal(String reason) {
        return attributes.forbidden(reason);
    }

    /** Gives later steps what this one has changed. */
    void keepChanges() {
        ObjectNode object = asItCame == null ? null : seen.object(version);
        if (object != null && !object.equals(asItCame)) {
            seen.replace(version, seen.decoded(version, object).object());
        }
    }
}
