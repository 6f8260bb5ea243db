package io.davit.backup.restore;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.backup.content.DataPath;
import io.davit.backup.restore.PlannedAction.Action;
import io.davit.crds.backup.Restore;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.run.RunReader;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.springframework.util.function.SingletonSupplier;

/**
 * Decides which PVs of a run may come back. A restored PV attaches its disk, and deletes it with its PVC. The decision
 * ignores which data a Restore selects, so that every attempt comes to the same result.
 */
public final class PersistentVolumeFilter {

    private final RestoreFilter filter;
    private final Supplier<Boolean> sameCluster;
    private final Set<DataPath> volumesWithData = new HashSet<>();
    private final Set<DataPath> volumesWithSnapshot = new HashSet<>();

    private PersistentVolumeFilter(
            RunReader run, Databases databases, RestoreFilter filter, Supplier<Boolean> sameCluster) {
        this.filter = filter;
        this.sameCluster = sameCluster;
        databases.all().forEach(database -> volumesWithData.addAll(database.coveredVolumes()));
        volumesWithData.addAll(DataPath.listAll(run));
        volumesWithSnapshot.addAll(RunContents.volumesWithSnapshot(run));
    }

    public static PersistentVolumeFilter of(
            RunReader run, Databases databases, Restore.Spec request, ClusterClient api) {
        return new PersistentVolumeFilter(
                run,
                databases,
                RestoreFilter.of(request),
                SingletonSupplier.of(() -> RunOrigin.isThisCluster(run, api)));
    }

    List<PlannedAction> omitUnsafe(List<PlannedAction> planned, ObjectPreparer preparer, Advice advice) {
        return planned.stream()
                .map(each -> each.action() == Action.CREATE
                                && each.sourcePath().resource().equals(VolumeBinding.PVS_RESOURCE)
                        ? skipReason(preparer.readMigrated(each.entry()), advice)
                                .map(reason -> each.withAction(Action.OMIT, reason))
                                .orElse(each)
                        : each)
                .toList();
    }

    /** Returns the reason not to restore a PV that the cluster lacks. */
    public Optional<String> skipReason(JsonNode pv, Advice advice) {
        if (filter.reuses(pv.at("/metadata/name").asText())) {
            return Optional.empty();
        }
        DataPath volume = new DataPath(
                DataPath.VOLUMES_KIND,
                pv.at("/spec/claimRef/namespace").asText(),
                pv.at("/spec/claimRef/name").asText());
        boolean dynamic = VolumeBinding.isDynamicallyProvisioned(pv);
        if (volumesWithSnapshot.contains(volume) || (dynamic && volumesWithData.contains(volume))) {
            return Optional.of("its data is restored into a new volume");
        }
        if (!sameCluster.get()) {
            return Optional.of("its disk may belong to another cluster: to attach it, list it in "
                    + advice.nameOf(Advice.Setting.REUSED_PVS));
        }
        return dynamic && !VolumeBinding.isRetained(pv)
                ? Optional.of("its disk is deleted with it: if the disk still exists, list it in "
                        + advice.nameOf(Advice.Setting.REUSED_PVS))
                : Optional.empty();
    }
}
