package io.davit.backup.restore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.content.DataPath;
import io.davit.backup.migration.Migration;
import io.davit.backup.migration.StorageClassMapping;
import io.davit.crds.backup.Restore;
import io.davit.locations.BackupException;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.run.RunReader;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Finds the PVCs that would stay pending, by preparing each one as a restore would. It changes nothing. */
public final class UnbindableVolumes {

    private UnbindableVolumes() {}

    /**
     * Returns the volumes with the causes.
     *
     * @param warnings receives what may keep a PVC pending, but cannot be known in advance
     */
    public static Map<DataPath, String> find(
            ClusterClient api, RunReader run, Databases databases, Restore.Spec spec, Consumer<String> warnings) {
        Advice advice = Advice.RECOVER_COMMAND;
        ClusterObjectClient cluster = new ClusterObjectClient(api, true);
        RestoreFilter filter = RestoreFilter.of(spec)
                .withResources(VolumeBinding.PVCS_RESOURCE, VolumeBinding.PVS_RESOURCE, VolumeSupply.CLASSES_RESOURCE);
        ObjectPreparer preparer = new ObjectPreparer(run, filter, new Migration(spec), cluster);
        List<PlannedAction> planned = PersistentVolumeFilter.of(run, databases, spec, api)
                .omitUnsafe(new RestorePlanner(filter, cluster, preparer).planAll(run), preparer, advice);
        VolumeSupply supply = VolumeSupply.of(cluster, advice);
        Map<String, String> unknownProvisioners = new HashMap<>();
        for (PlannedAction each : created(planned, VolumeSupply.CLASSES_RESOURCE)) {
            String provisioner =
                    preparer.readMigrated(each.entry()).path("provisioner").asText();
            if (!supply.hasProvisioner(provisioner) && !cluster.exists("csidrivers.storage.k8s.io/" + provisioner)) {
                unknownProvisioners.put(each.targetPath().name(), provisioner);
            }
        }
        Stream.of(VolumeSupply.CLASSES_RESOURCE, VolumeBinding.PVS_RESOURCE)
                .flatMap(resource -> created(planned, resource).stream())
                .forEach(each -> supply.add(each.targetPath(), preparer.prepare(each, _ -> {})));
        VolumeBinding binding = new VolumeBinding(
                cluster,
                restorableVolumes(run, databases, spec),
                planned,
                new RestoreProgress("", 0, 0, _ -> {}),
                advice);

        Map<DataPath, String> causes = new LinkedHashMap<>();
        for (PlannedAction each : planned) {
            if (each.sourcePath().resource().equals(VolumeBinding.PVCS_RESOURCE)
                    && each.action() != PlannedAction.Action.OMIT) {
                DataPath volume = DataPath.volumeOf(each.sourcePath());
                try {
                    JsonNode pvc = expectedPvc(each, preparer, binding, cluster);
                    supply.reserveOrExplain(each.targetPath(), pvc).ifPresent(cause -> causes.put(volume, cause));
                    String className = StorageClassMapping.storageClassOf(pvc);
                    Optional.ofNullable(unknownProvisioners.remove(className))
                            .ifPresent(provisioner -> warnings.accept(
                                    "the PVCs of StorageClass %s, such as %s, stay pending unless the cluster runs the provisioner %s: install it, or use --map-storage-class"
                                            .formatted(className, volume.qualifiedName(), provisioner)));
                } catch (BackupException e) {
                    causes.put(volume, String.valueOf(e.getMessage()));
                }
            }
        }
        return causes;
    }

    private static JsonNode expectedPvc(
            PlannedAction planned, ObjectPreparer preparer, VolumeBinding binding, ClusterObjectClient cluster) {
        ObjectNode pvc = preparer.prepare(planned, _ -> {});
        if (planned.action() != PlannedAction.Action.CREATE) {
            return cluster.get(planned.targetPath()).orElse(pvc);
        }
        binding.preparePvc(planned, preparer.readMigrated(planned.entry()), pvc);
        return pvc;
    }

    private static RestorableVolumes restorableVolumes(RunReader run, Databases databases, Restore.Spec spec) {
        Set<DataPath> snapshots = RunContents.volumesWithSnapshot(run);
        return RestorableVolumes.of(
                RunContents.requestedData(run, spec),
                databases,
                path -> snapshots.contains(path) ? Optional.of(new Quantity("0")) : Optional.empty(),
                "",
                "");
    }

    private static List<PlannedAction> created(List<PlannedAction> planned, String resource) {
        return planned.stream()
                .filter(each -> each.action() == PlannedAction.Action.CREATE
                        && each.sourcePath().resource().equals(resource))
                .toList();
    }
}
