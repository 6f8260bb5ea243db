package io.davit.apiserver.discovery;

import io.davit.kinds.ResourceDefinition;
import io.davit.model.GroupVersion;
import java.util.List;

/**
 * A version of a group that another server serves.
 *
 * @param groupPriority where the group stands among others: the highest comes first
 * @param versionPriority where the version stands in its group
 * @param current whether the resources are what is served now, or were served when the server answered last
 */
public record ForeignVersion(
        GroupVersion groupVersion,
        int groupPriority,
        int versionPriority,
        List<ResourceDefinition> resources,
        boolean current) {}
