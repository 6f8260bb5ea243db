package io.davit.backup.capture;

import io.davit.backup.content.DataPath;
import io.davit.backup.content.NearestName;
import io.davit.backup.content.ObjectPath;
import io.davit.backup.content.Prerequisites;
import io.davit.backup.content.WorkloadResources;
import io.davit.crds.backup.Backup;
import io.davit.locations.command.ExecPods;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.client.LabelSelectors;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Warns of a dump whose restore would not know what to start first, while there is still time to say so. */
final class PrerequisiteCheck {

    private final ClusterClient api;
    private final Set<String> capturedNames = ConcurrentHashMap.newKeySet();

    PrerequisiteCheck(ClusterClient api) {
        this.api = api;
    }

    void recordObject(ObjectPath object) {
        Prerequisites.namesOf(object).forEach(capturedNames::add);
    }

    List<String> warnings(Backup.Command command, String backupNamespace) {
        DataPath dump = new DataPath(
                DataPath.COMMANDS_KIND,
                Objects.requireNonNullElse(command.namespace(), backupNamespace),
                command.name());
        if (command.restore() == null || command.restore().isEmpty()) {
            return List.of();
        }
        if (Prerequisites.namedBy(command).isEmpty()) {
            return api.list(Pod.class, dump.namespace())
                    .filter(pod -> runsDatabase(pod, command))
                    .flatMap(pod -> findCustomOwner(pod).stream())
                    .limit(1)
                    .map(owner ->
                            "%s: the %s %s owns its database: name its operator in the source's prerequisites, or none, so that a restore starts no client before the dump"
                                    .formatted(dump, owner.getKind(), owner.getName()))
                    .toList();
        }
        return Prerequisites.namedBy(command).stream()
                .filter(name ->
                        !name.equals(Prerequisites.NONE) && !capturedNames.contains(name) && !isInOtherNamespace(name))
                .map(name ->
                        "%s: the prerequisite %s".formatted(dump, NearestName.describeMismatch(name, capturedNames)))
                .toList();
    }

    /** An operator is often in another Backup, whose namespaces this one may not look into. */
    private boolean isInOtherNamespace(String name) {
        String[] parts = name.split("/", -1);
        return (parts.length == 3 || name.startsWith("namespaces/"))
                && !capturedNames.contains("namespaces/" + parts[1]);
    }

    private static boolean runsDatabase(Pod pod, Backup.Command command) {
        List<String> claims = Objects.requireNonNullElse(command.claimNames(), List.of());
        return command.podSelector() == null
                ? ExecPods.pvcNames(pod).anyMatch(claims::contains)
                : LabelSelectors.matches(
                        command.podSelector(), pod.getMetadata().getLabels());
    }

    private Optional<OwnerReference> findCustomOwner(Pod pod) {
        List<HasMetadata> chain = new ArrayList<>(List.of(pod));
        for (Class<? extends HasMetadata> kind : List.<Class<? extends HasMetadata>>of(
                ReplicaSet.class, Deployment.class, StatefulSet.class, DaemonSet.class)) {
            chain.getLast().getMetadata().getOwnerReferences().stream()
                    .filter(owner -> owner.getKind().equals(HasMetadata.getKind(kind)))
                    .findFirst()
                    .flatMap(owner -> api.get(kind, pod.getMetadata().getNamespace(), owner.getName()))
                    .ifPresent(chain::add);
        }
        return chain.stream()
                .flatMap(each -> each.getMetadata().getOwnerReferences().stream())
                .filter(owner -> !WorkloadResources.isBuiltInOwner(owner.getApiVersion()))
                .findFirst();
    }
}
