package io.davit.backup.restore;

import io.davit.backup.content.DataPath;
import io.davit.backup.content.VolumeCoverage;
import io.davit.crds.backup.Backup;
import io.davit.crds.backup.Restore;
import io.davit.locations.command.ExecPods;
import io.davit.operator.client.LabelSelectors;
import io.davit.repository.run.RunReader;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Finds the volumes that a restore asks for and a partial run lacks. */
public final class MissingVolumes {

    private MissingVolumes() {}

    /** Returns those of a restore without a selector or named objects. */
    public static Set<DataPath> of(RunReader run, Restore.Spec request) {
        return of(run, RestoreFilter.of(request), Set.of(), _ -> {}).keySet();
    }

    /**
     * Returns the volumes with their causes. One whose pod has a restorable dump only gets a warning.
     *
     * @param restoredObjects the display names of at least the PVCs that are restored
     */
    static Map<DataPath, String> of(
            RunReader run, RestoreFilter filter, Set<String> restoredObjects, Consumer<String> warnings) {
        Map<DataPath, String> missing = VolumeCoverage.missingVolumes(run.run());
        // A database that was written during its copy counts as missing, but can be restored by name.
        missing.keySet()
                .removeIf(path -> !filter.includes(path, restoredObjects)
                        || (filter.objects().contains(path.toString())
                                && DataPath.listAll(run).contains(path)));
        for (DataPath volume : List.copyOf(missing.keySet())) {
            findDump(run, volume).ifPresent(dump -> {
                missing.remove(volume);
                warnings.accept(
                        "the run lacks the files of %s, so its data comes only from %s".formatted(volume, dump));
            });
        }
        return missing;
    }

    private static Optional<DataPath> findDump(RunReader run, DataPath volume) {
        return RunContents.dumps(run).entrySet().stream()
                .filter(dump -> {
                    Backup.Command command = dump.getValue();
                    LabelSelector selector = command.podSelector();
                    List<String> named = Database.claimNames(command);
                    return dump.getKey().namespace().equals(volume.namespace())
                            && command.restore() != null
                            && !command.restore().isEmpty()
                            && (named.isEmpty() || named.contains(volume.name()))
                            && selector != null
                            && RunContents.objects(run, Pod.class, volume.namespace())
                                    .anyMatch(pod -> LabelSelectors.matches(
                                                    selector, pod.getMetadata().getLabels())
                                            && ExecPods.pvcNames(pod).anyMatch(volume.name()::equals));
                })
                .map(Map.Entry::getKey)
                .findFirst();
    }
}
