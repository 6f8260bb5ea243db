package io.davit.backup.capture;

import io.davit.backup.content.DataPath;
import io.davit.crds.backup.Backup.Command;
import io.davit.locations.command.ExecPods;
import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Objects;

/**
 * The PVCs whose data a dump stands for. A run must not restore their files, or the dump would be loaded on top of them.
 *
 * @param candidates those that its source names, or else those of the pods that it selects
 * @param named whether its source names them
 */
record DumpCoverage(DataPath dump, List<DataPath> candidates, boolean named) {

    /** The claim name by which a dump covers no PVC. */
    private static final String NONE = "none";

    static DumpCoverage of(ClusterClient api, Command command, String backupNamespace) {
        String namespace = Objects.requireNonNullElse(command.namespace(), backupNamespace);
        List<String> names = Objects.requireNonNullElse(command.claimNames(), List.of());
        List<String> mounted = names.contains(NONE) ? List.of() : listPvcsOfPods(api, command, namespace);
        // Names that are all misspelled or outdated must not pass for "none".
        boolean named = mounted.isEmpty()
                ? !names.isEmpty()
                : names.stream()
                        .anyMatch(name -> mounted.contains(name)
                                || api.get(PersistentVolumeClaim.class, namespace, name)
                                        .isPresent());
        return new DumpCoverage(
                new DataPath(DataPath.COMMANDS_KIND, namespace, command.name()),
                (named ? names : mounted)
                        .stream()
                                .map(name -> new DataPath(DataPath.VOLUMES_KIND, namespace, name))
                                .toList(),
                named);
    }

    /** All matching pods count, because a restore may find another one ready first. */
    private static List<String> listPvcsOfPods(ClusterClient api, Command command, String namespace) {
        if (command.podSelector() == null
                || command.restore() == null
                || command.restore().isEmpty()) {
            return List.of();
        }
        return api.list(Pod.class, namespace)
                .filter(pod -> !ExecPods.isHelperPod(pod) && VolumeSelector.matches(command.podSelector(), pod))
                .flatMap(ExecPods::pvcNames)
                .distinct()
                .sorted()
                .toList();
    }

    List<String> claimNames() {
        return candidates.stream().map(DataPath::name).toList();
    }
}
