package io.davit.policy;

import io.davit.cel.Authorizer;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * An admission request as policies see it. Methods may compute their results lazily, and callers must not modify the
 * returned trees.
 */
public interface PolicyRequest {

    /** Returns {@code CREATE}, {@code UPDATE}, {@code DELETE} or {@code CONNECT}. */
    String operation();

    /** Returns the resource and kind of the request itself. */
    MatchedVersion requestVersion();

    /** Returns the equivalent resources in other versions and, for Events, other groups. */
    List<MatchedVersion> equivalentVersions();

    /** Returns the subresource; empty for the main resource. */
    String subresource();

    /** Returns the object's name; empty if it will be generated, or if a collection is deleted. */
    String name();

    /** Returns the namespace: empty for a cluster-scoped object, and its own name for a Namespace. */
    String namespace();

    /** Returns whether namespace selectors apply. */
    boolean hasNamespace();

    /**
     * Returns the labels of the request's namespace. For a write to a Namespace, these are its new labels.
     *
     * @throws io.davit.model.error.ApiException {@code NotFound}
     */
    Map<String, String> namespaceLabels();

    /** Returns {@code namespaceObject}, which is null for cluster-scoped objects, including Namespaces. */
    @Nullable
    ObjectNode namespaceObject();

    /** Returns false if only the namespace's name is known. Reading any other field of {@code namespaceObject} then fails. */
    default boolean isNamespaceKnown() {
        return true;
    }

    /** Returns the labels of the new object, or null if there is none. */
    @Nullable
    Map<String, String> labels();

    /** Returns the labels of the old object, or null if there is none. */
    @Nullable
    Map<String, String> oldLabels();

    /** Returns the new object converted to a version, or null if there is none. */
    @Nullable
    ObjectNode object(MatchedVersion version);

    /** Returns the old object converted to a version, or null if there is none. */
    @Nullable
    ObjectNode oldObject(MatchedVersion version);

    /** Returns the request's options, such as {@code CreateOptions}; empty if there are none. */
    ObjectNode options();

    boolean dryRun();

    /** Returns {@code request.userInfo}. */
    ObjectNode userInfo();

    /** Returns the authorizer for the requesting user. */
    Authorizer authorizer();

    /** Returns a CEL variable that Kubernetes does not define, or null if there is none of this name. */
    default @Nullable Object variable(String name) {
        return null;
    }
}
