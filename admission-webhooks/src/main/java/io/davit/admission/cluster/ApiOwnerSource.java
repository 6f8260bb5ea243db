package io.davit.admission.cluster;

import io.davit.admission.verdict.WorkloadOwnerResolver;
import io.davit.model.GroupVersionResource;
import io.davit.model.name.Names;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/** Reads owners from the API server. A cache would often lack one, because controllers react within milliseconds. */
public final class ApiOwnerSource implements WorkloadOwnerResolver.WorkloadReader {

    private static final Logger LOG = LoggerFactory.getLogger(ApiOwnerSource.class);

    private final ClusterReader cluster;
    private final Set<GroupVersionResource> forbiddenResources = ConcurrentHashMap.newKeySet();

    public ApiOwnerSource(ClusterReader cluster) {
        this.cluster = cluster;
    }

    @Override
    public Optional<ObjectNode> get(GroupVersionResource resource, String namespace, String name) {
        if (!Names.dns1123Subdomain(name).isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(cluster.get(ServedResource.path(resource, namespace) + "/" + name));
        } catch (ClusterReader.RequestFailedException e) {
            if (e.isForbidden() ? forbiddenResources.add(resource) : !e.isNotFound()) {
                LOG.warn(
                        "Cannot read an owner, so its exceptions and violations are not inherited: {}", e.getMessage());
            }
            return Optional.empty();
        }
    }
}
