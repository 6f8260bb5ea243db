package io.davit.registry.admission;

import io.davit.kinds.Subresource;
import io.davit.model.GroupVersionKind;
import io.davit.model.error.ApiException;
import io.davit.model.meta.Meta;
import io.davit.registry.request.Caller;
import io.davit.registry.request.Deadline;
import io.davit.registry.request.ResourceTarget;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * The attributes of a write under admission, like {@code admission.Attributes} in k8s.io/apiserver.
 *
 * @param target the target of the write, with the object's given or generated name
 * @param name the name in the request; empty for a generated name or a deletecollection
 * @param object the new object, which mutating plugins may change, in its working form or as a subresource's kind such
 *     as Scale; null for a delete
 * @param old the existing object; null for a create
 * @param caller the requesting user
 * @param dryRun whether the request is a dry run
 * @param options the request's options, such as {@code CreateOptions}, with their kind; empty when there are none
 * @param reinvocation the plugins' reinvocation state for this request
 * @param warn receives warnings for the client
 * @param annotate receives audit annotations
 * @param deadline the request's deadline
 */
public record Attributes(
        Operation operation,
        ResourceTarget target,
        String name,
        @Nullable ObjectNode object,
        @Nullable ObjectNode old,
        Caller caller,
        boolean dryRun,
        ObjectNode options,
        ReinvocationContext reinvocation,
        Consumer<String> warn,
        BiConsumer<String, String> annotate,
        Deadline deadline) {

    /** Returns whether the request targets the given built-in resource, and not a subresource of it. */
    public boolean matchesResource(String group, String resource) {
        return target.subresource().isEmpty()
                && target.groupResource().resource().equals(resource)
                && target.groupResource().group().equals(group);
    }

    /**
     * Returns whether the server itself is writing. Webhooks, policies and quotas do not apply to such writes, because
     * they could prevent the server from starting, and so from serving the request that removes them.
     */
    public boolean isSystemRequest() {
        return caller.equals(Caller.SYSTEM);
    }

    /** The kind of the object, as the request sent it. */
    public GroupVersionKind kind() {
        Subresource subresource = target.servedVersion().definition().subresource(target.subresource());
        return subresource == null ? target.servedVersion().definition().kind() : subresource.kind();
    }

    /**
     * Returns whether the object has the resource's own kind, and so is in its working form, rather than a kind such as
     * Scale or Eviction.
     */
    public boolean isOwnKind() {
        return kind().equals(target.servedVersion().definition().kind());
    }

    /** Returns the request's namespace, which for a Namespace is its own name. */
    public String namespace() {
        boolean isNamespace = target.groupResource().group().isEmpty()
                && target.groupResource().resource().equals("namespaces");
        return isNamespace ? name : target.namespace();
    }

    /** Returns a Forbidden error for this request. */
    public ApiException forbidden(String reason) {
        return ApiException.forbidden(target.groupResource(), displayName(), reason);
    }

    private String displayName() {
        if (!name.isEmpty()) {
            return name;
        }
        if (object == null) {
            return "Unknown";
        }
        Meta meta = Meta.of(object);
        String displayName = meta.name().isEmpty() ? meta.generateName() : meta.name();
        return displayName.isEmpty() ? "Unknown" : displayName;
    }
}
