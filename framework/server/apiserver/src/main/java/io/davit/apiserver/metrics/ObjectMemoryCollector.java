package io.davit.apiserver.metrics;

import io.davit.registry.memory.ObjectMemory;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;

/** Exports the heap that stored objects take, and its limits. */
final class ObjectMemoryCollector implements MultiCollector {

    private final ObjectMemory memory;

    ObjectMemoryCollector(ObjectMemory memory) {
        this.memory = memory;
    }

    @Override
    public MetricSnapshots collect() {
        GaugeSnapshot.Builder used = GaugeSnapshot.builder()
                .name("davit_object_memory_bytes")
                .help(
                        "Heap that the cached objects of a namespace take. The namespace is empty for cluster-scoped objects.");
        memory.bytesByNamespace()
                .forEach((namespace, bytes) -> used.dataPoint(dataPoint(bytes, "namespace", namespace)));
        GaugeSnapshot limits = GaugeSnapshot.builder()
                .name("davit_object_memory_limit_bytes")
                .help("Heap that objects may take, in the scope total or namespace; 0 if there is no limit.")
                .dataPoint(dataPoint(memory.limits().total(), "scope", "total"))
                .dataPoint(dataPoint(memory.limits().namespace(), "scope", "namespace"))
                .build();
        return new MetricSnapshots(used.build(), limits);
    }

    private static GaugeDataPointSnapshot dataPoint(long bytes, String label, String value) {
        return GaugeDataPointSnapshot.builder()
                .labels(Labels.of(label, value))
                .value((double) bytes)
                .build();
    }
}
