package io.davit.apiserver.metrics;

import io.davit.model.GroupResource;
import io.davit.registry.resource.Catalog;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.resource.StoredResource;
import io.davit.storage.Page;
import io.davit.storage.StoreException;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Exports the number of stored objects per resource, under both the current and the deprecated metric name of
 * kube-apiserver.
 */
final class StoredObjectsCollector implements MultiCollector {

    private static final String HELP_TEXT = "Stored objects.";

    private final Catalog catalog;

    StoredObjectsCollector(Catalog catalog) {
        this.catalog = catalog;
    }

    @Override
    public MetricSnapshots collect() {
        GaugeSnapshot.Builder byGroup =
                GaugeSnapshot.builder().name("apiserver_resource_objects").help(HELP_TEXT);
        GaugeSnapshot.Builder byName =
                GaugeSnapshot.builder().name("apiserver_storage_objects").help(HELP_TEXT);
        Stream<StoredResource> resources = catalog.all().stream()
                .filter(servedVersion -> servedVersion.definition().supportsVerb("list"))
                .map(ServedVersion::storage)
                .distinct();
        resources.forEach(stored -> countObjects(stored).ifPresent(count -> {
            GroupResource resource = stored.resource();
            byGroup.dataPoint(dataPoint(count, Labels.of("group", resource.group(), "resource", resource.resource())));
            byName.dataPoint(dataPoint(count, Labels.of("resource", resource.toString())));
        }));
        return new MetricSnapshots(byGroup.build(), byName.build());
    }

    /** Returns nothing if the store does not respond, because the other metrics are needed most at that time. */
    private static OptionalLong countObjects(StoredResource stored) {
        if (stored.isCached()) {
            return OptionalLong.of(stored.cache().countWithPrefix(stored.prefix()));
        }
        if (stored.store().isDisconnected()) {
            return OptionalLong.empty();
        }
        try {
            Page first = stored.store().list(stored.prefix(), null, 1, 0);
            return OptionalLong.of(first.entries().size() + first.remaining());
        } catch (StoreException e) {
            return OptionalLong.empty();
        }
    }

    private static GaugeDataPointSnapshot dataPoint(long count, Labels labels) {
        return GaugeDataPointSnapshot.builder()
                .labels(labels)
                .value((double) count)
                .build();
    }
}
