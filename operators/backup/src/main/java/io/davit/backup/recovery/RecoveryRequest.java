package io.davit.backup.recovery;

import io.davit.backup.restore.RestoreSpecBuilder;
import io.davit.repository.run.RunId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What the user has asked one attempt of a recovery for.
 *
 * @param namespaces empty for all
 * @param excluded resources, objects and data, whose absence the user accepts
 * @param statusOf the resources whose status is restored
 * @param reusedPvs the PVs of the lost cluster to attach, or {@code *}
 */
public record RecoveryRequest(
        List<String> namespaces,
        List<String> excluded,
        Map<String, String> storageClassMapping,
        Map<String, String> registryMapping,
        List<String> statusOf,
        List<String> reusedPvs) {

    /** Returns a new spec for a Restore of the run. */
    public RestoreSpecBuilder toSpec(RunId run) {
        return new RestoreSpecBuilder(run.series())
                .run(run.name())
                .namespaces(namespaces, Map.of())
                .exclude(excluded)
                .storageClassMapping(storageClassMapping)
                .imageRegistryMapping(registryMapping)
                .statusOf(statusOf)
                .reusePersistentVolumes(reusedPvs);
    }

    /** Adds how an earlier attempt adapted the objects, so that all of them are adapted alike. */
    RecoveryRequest continuing(RecoveryRequest earlier) {
        return new RecoveryRequest(
                namespaces,
                excluded,
                merge(earlier.storageClassMapping, storageClassMapping),
                merge(earlier.registryMapping, registryMapping),
                Stream.concat(earlier.statusOf.stream(), statusOf.stream())
                        .distinct()
                        .toList(),
                reusedPvs);
    }

    private static Map<String, String> merge(Map<String, String> earlier, Map<String, String> later) {
        Map<String, String> all = new TreeMap<>(earlier);
        all.putAll(later);
        return all;
    }
}
