package io.davit.test;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads earlier states of a namespace. Unlike watches, lists at an exact resource version are consistent across kinds.
 *
 * @see <a href="https://kubernetes.io/docs/reference/using-api/api-concepts/#resource-versions">Resource versions</a>
 */
record ClusterHistory(SharedCluster cluster, GenericResourceClient objects, String namespace) {

    long currentRevision() {
        return cluster.revision()
                .orElseGet(() -> Long.parseLong(objects.client()
                        .namespaces()
                        .list(new ListOptionsBuilder().withLimit(1L).build())
                        .getMetadata()
                        .getResourceVersion()));
    }

    Snapshot at(long revision) {
        return new Snapshot(this, revision, new LinkedHashMap<>());
    }

    private List<GenericKubernetesResource> list(Class<? extends HasMetadata> kind, long revision) {
        ObjectRef kindRef = ObjectRef.of(kind, namespace, "");
        ListOptions exact = new ListOptionsBuilder()
                .withResourceVersion(Long.toString(revision))
                .withResourceVersionMatch("Exact")
                .build();
        List<GenericKubernetesResource> items = objects.resources(
                        kindRef.apiVersion(), kindRef.kind(), kindRef.namespace())
                .list(exact)
                .getItems();
        // The items in a list of a built-in kind lack their type.
        for (GenericKubernetesResource item : items) {
            item.setApiVersion(kindRef.apiVersion());
            item.setKind(kindRef.kind());
        }
        return items.stream()
                .sorted(Comparator.comparing(each -> each.getMetadata().getName()))
                .toList();
    }

    /** @param objectsByKind the kinds that have been read so far */
    record Snapshot(
            ClusterHistory history,
            long revision,
            Map<Class<? extends HasMetadata>, List<GenericKubernetesResource>> objectsByKind)
            implements ClusterSnapshot {

        @Override
        public <T extends HasMetadata> List<T> list(Class<T> kind) {
            return objectsByKind.computeIfAbsent(kind, any -> history.list(kind, revision)).stream()
                    .map(each -> history.objects.convert(each, kind))
                    .toList();
        }
    }
}
