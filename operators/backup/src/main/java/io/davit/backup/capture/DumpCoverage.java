package io.davit.backup.capture;

import io.davit.backup.content.DataPath;
import io.davit.crds.backup.Backup.Command;
import io.davit.locations.command.ExecPods;
import io.davit.operator.client.ClusterClient;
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

    static DumpCoverage of(ClusterClient api, Command command, String backupNamespace) {
        String namespace = Objects.requireNonNullElse(command.namespace(), backupNamespace);
        List<String> named = Objects.requireNonNullElse(command.claimNames(), List.of());
        return new DumpCoverage(
                new DataPath(DataPath.COMMANDS_KIND, namespace, command.name()),
                (named.isEmpty() ? listPvcsOfPods(api, command, namespace) : named)
                        .stream()
                                .map(name -> new DataPath(DataPath.VOLUMES_KIND, namespace, name))
                                .toList(),
                !named.isEmpty());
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
