package io.davit.backup.hook;

import io.davit.crds.backup.Backup;
import io.davit.operator.client.LabelSelectors;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the pods that expect Velero to run a hook. Davit never runs these, because whoever can annotate a pod could
 * then run commands in it.
 */
public final class VeleroHooks {

    private static final List<String> ANNOTATIONS = List.of(
            "pre.hook.backup.velero.io/command", "post.hook.backup.velero.io/command", "hook.backup.velero.io/command");

    private VeleroHooks() {}

    /** Returns a warning if the pod has a hook annotation, and no hook of the Backup selects it. */
    public static Optional<String> warning(Backup backup, ObjectMeta pod) {
        boolean hasHook = Stream.concat(
                        BackupHooks.hooksForPhase(backup, Backup.Hooks::pre).stream(),
                        BackupHooks.hooksForPhase(backup, Backup.Hooks::post).stream())
                .anyMatch(hook ->
                        hook.namespaceOr(backup.getMetadata().getNamespace()).equals(pod.getNamespace())
                                && LabelSelectors.matches(hook.podSelector(), pod.getLabels()));
        return ANNOTATIONS.stream()
                .filter(annotation -> !hasHook && pod.getAnnotations().containsKey(annotation))
                .findFirst()
                .map(annotation ->
                        "pod %s/%s has the annotation %s, which Davit does not run: add the command to spec.hooks"
                                .formatted(pod.getNamespace(), pod.getName(), annotation));
    }
}
