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

    private final List<String> names;

    ObjectCountEvaluator(GroupResource resource) {
        List<String> all = new ArrayList<>(List.of(QuotaEvaluator.count(resource)));
        if (resource.group().isEmpty() && LEGACY_COUNTED_RESOURCES.contains(resource.resource())) {
            all.add(resource.resource());
        }
        this.names = List.copyOf(all);
    }

    @Override
    public boolean counts(String resource) {
        return names.contains(resource);
    }

    @Override
    public ResourceList usage(ObjectNode object) {
        return ResourceList.ofEach(names, 1);
    }

    @Override
    public boolean countsOnly() {
        return true;
    }
}
