package io.davit.apiserver.discovery;

import io.davit.kinds.ResourceDefinition;
import io.davit.model.GroupVersion;
import java.util.List;

/**
 * A group version that an extension API server serves.
 *
 * @param groupPriority the priority among groups; the highest comes first
 * @param versionPriority the priority within the group
 * @param upToDate false if the resources are stale because the server is unavailable
 */
public record AggregatedVersion(
        GroupVersion groupVersion,
        int groupPriority,
        int versionPriority,
        List<ResourceDefinition> resources,
        boolean upToDate) {}
