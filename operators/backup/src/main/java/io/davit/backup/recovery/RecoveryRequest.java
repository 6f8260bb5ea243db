package io.davit.backup.recovery;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.davit.backup.restore.RestoreSpecBuilder;
import io.davit.repository.run.RunId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What the user has asked one attempt of a recovery for.
 *
 * @param namespaces empty for all
 * @param excluded resources, objects and data, whose absence the user accepts
 * @param statusOf the resources whose status is restored
 * @param reusedPvs the PVs of the lost cluster to attach, or {@code *}
 * @param prerequisites what the databases need in order to start, besides what their sources name
 * @param coveredVolumes those that hold a database whose source names none
 * @param rehearsal whether the cluster that wrote the backup is still in use
 * @param sharingWorkloads those that may write to their inline volumes in a rehearsal
 */
public record RecoveryRequest(
        List<String> namespaces,
        List<String> excluded,
        Map<String, String> storageClassMapping,
        Map<String, String> registryMapping,
        List<String> statusOf,
        List<String> reusedPvs,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        List<String> prerequisites,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        List<String> coveredVolumes,

        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean rehearsal,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        List<String> sharingWorkloads) {

    /** Returns a new spec for a Restore of the run. */
    public RestoreSpecBuilder toSpec(RunId run) {
        return new RestoreSpecBuilder(run.series())
                .run(run.name())
                .namespaces(namespaces, Map.of())
                .exclude(excluded)
                .storageClassMapping(storageClassMapping)
                .imageRegistryMapping(registryMapping)
                .statusOf(statusOf)
                .prerequisites(prerequisites)
                .coveredVolumes(coveredVolumes)
                .reusePersistentVolumes(reusedPvs);
    }

    /**
     * Adds how an earlier attempt adapted the objects, so that all of them are adapted alike.
     *
     * @param unmatched the names of that attempt that match nothing, which no option could take back
     */
    RecoveryRequest continuing(RecoveryRequest earlier, Set<String> unmatched) {
        return new RecoveryRequest(
                namespaces,
                excluded,
                merge(earlier.storageClassMapping, storageClassMapping),
                merge(earlier.registryMapping, registryMapping),
                Stream.concat(earlier.statusOf.stream().filter(name -> !unmatched.contains(name)), statusOf.stream())
                        .distinct()
                        .toList(),
                reusedPvs,
                prerequisites.isEmpty()
                        ? earlier.prerequisites.stream()
                                .filter(name -> !unmatched.contains(name))
                                .toList()
                        : prerequisites,
                coveredVolumes.isEmpty() ? earlier.coveredVolumes : coveredVolumes,
                rehearsal,
                sharingWorkloads);
    }

    private static Map<String, String> merge(Map<String, String> earlier, Map<String, String> later) {
        Map<String, String> all = new TreeMap<>(earlier);
        all.putAll(later);
        return all;
    }
}
