package io.davit.quota;

import io.davit.model.GroupResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/** Counts objects. Some kinds can also be limited by their plain plural name. */
final class ObjectCountEvaluator implements QuotaEvaluator {

    private static final Set<String> LEGACY_COUNTED_RESOURCES =
            Set.of("configmaps", "secrets", "replicationcontrollers", "resourcequotas");

    private final List<String> resourceNames;

    ObjectCountEvaluator(GroupResource resource) {
        List<String> all = new ArrayList<>(List.of(QuotaEvaluator.objectCountResourceName(resource)));
        if (resource.group().isEmpty() && LEGACY_COUNTED_RESOURCES.contains(resource.resource())) {
            all.add(resource.resource());
        }
        this.resourceNames = List.copyOf(all);
    }

    @Override
    public boolean matchesResource(String resource) {
        return resourceNames.contains(resource);
    }

    @Override
    public ResourceList usage(ObjectNode object) {
        return ResourceList.withSameAmount(resourceNames, 1);
    }

    @Override
    public boolean countsObjectsOnly() {
        return true;
    }
}
