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

    /** {@code CREATE}, {@code UPDATE}, {@code DELETE} or {@code CONNECT}. */
    String operation();

    /** The request under its own resource. */
    MatchedVersion itself();

    /** The request under the other versions (and, for events, groups) of its resource. */
    List<MatchedVersion> equivalents();

    /** Empty for the object itself. */
    String subresource();

    /** Empty for a name that is generated, and when a collection is deleted. */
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

    /** Returns the labels of the new object, or null if there is none. */
    @Nullable
    Map<String, String> labels();

    /** Returns the labels of the old object, or null if there is none. */
    @Nullable
    Map<String, String> oldLabels();

    /** The new object in a version; null when there is none. */
    @Nullable
    ObjectNode object(MatchedVersion version);

    /** The object before in a version; null when there was none. */
    @Nullable
    ObjectNode oldObject(MatchedVersion version);

    /** The request's options, such as {@code CreateOptions}; empty when there are none. */
    ObjectNode options();

    boolean dryRun();

    /** Returns {@code request.userInfo}. */
    ObjectNode userInfo();

    /** Returns the authorizer for the requesting user. */
    Authorizer authorizer();
}
