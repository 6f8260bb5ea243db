package io.davit.policy;

import io.davit.cel.Authorizer;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** An admission request as policies see it. Methods may compute their answer at the first call; callers must not modify the returned trees. */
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

    /** Empty for what is in no namespace; a Namespace is in itself. */
    String namespace();

    /** Whether the labels of a namespace count. */
    boolean hasNamespace();

    /**
     * The labels of the namespace of the request; a namespace that is written counts as it will be.
     *
     * @throws io.davit.model.error.ApiException {@code NotFound}
     */
    Map<String, String> namespaceLabels();

    /** The namespace that expressions see; null for what is in none, and for a namespace itself. */
    @Nullable
    ObjectNode namespaceObject();

    /** Of the new object; null when there is none. */
    @Nullable
    Map<String, String> labels();

    /** Of the object before; null when there was none. */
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

    /** Who makes the request, as {@code request.userInfo}. */
    ObjectNode userInfo();

    /** What expressions ask about that user. */
    Authorizer authorizer();
}
