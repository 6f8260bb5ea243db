package io.davit.policy;

import io.davit.model.GroupVersionKind;
import io.davit.model.GroupVersionResource;

/**
 * The version of a request that a policy or webhook matches, which may differ from the version of the URL.
 *
 * @param resource the resource that matched: the request's own, or an equivalent one
 * @param kind the kind of the object under that resource, which a subresource may have of its own
 */
public record MatchedVersion(GroupVersionResource resource, GroupVersionKind kind) {}
