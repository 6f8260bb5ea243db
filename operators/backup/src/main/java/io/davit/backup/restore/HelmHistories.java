package io.davit.backup.restore;

import io.davit.backup.content.ObjectPath;
import io.davit.backup.restore.PlannedAction.Action;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Keeps the backed-up revisions of a Helm release apart from those of a release of the same name in the cluster. Helm
 * takes the highest revision for the current one, and would upgrade from values that the objects do not have.
 */
final class HelmHistories {

    private static final String RECORD_PREFIX = "sh.helm.release.v1.";
    private static final Set<Action> WRITES = Set.of(Action.CREATE, Action.UPDATE, Action.RECREATE);

    private HelmHistories() {}

    /** Omits the revisions of each release that would also keep a revision that is not the backup's. */
    static List<PlannedAction> omitMixed(
            List<PlannedAction> planned, RestoreFilter filter, ClusterObjectClient cluster, Consumer<String> warnings) {
        Set<ObjectPath> mixed = new HashSet<>();
        planned.stream()
                .filter(each -> releaseOf(each.targetPath()).isPresent())
                .collect(Collectors.groupingBy(
                        each -> releaseOf(each.targetPath()).orElseThrow()))
                .forEach((release, revisions) -> {
                    if (revisions.stream().anyMatch(each -> WRITES.contains(each.action()))
                            && keepsOtherRevision(release, revisions, cluster)) {
                        mixed.add(release);
                        warnings.accept(
                                "Helm release %s/%s keeps the history that it has in this cluster, without the revisions in the backup"
                                        .formatted(release.namespace(), release.name()));
                    }
                });
        return planned.stream()
                .map(each -> WRITES.contains(each.action())
                                && !filter.objects().contains(each.sourcePath().toString())
                                && releaseOf(each.targetPath())
                                        .filter(mixed::contains)
                                        .isPresent()
                        ? each.withAction(Action.OMIT, "the release has another history in this cluster")
                        : each)
                .toList();
    }

    private static boolean keepsOtherRevision(
            ObjectPath release, List<PlannedAction> revisions, ClusterObjectClient cluster) {
        Set<String> asInBackup = revisions.stream()
                .filter(each -> each.action() == Action.KEEP || WRITES.contains(each.action()))
                .map(each -> each.targetPath().name())
                .collect(Collectors.toSet());
        return cluster.listNames(release, "owner=helm").stream()
                .anyMatch(name ->
                        releaseOf(release.withName(name)).equals(Optional.of(release)) && !asInBackup.contains(name));
    }

    /** Returns the path of a record with the name of its release, such as web for {@code sh.helm.release.v1.web.v2}. */
    private static Optional<ObjectPath> releaseOf(ObjectPath record) {
        int revision = record.name().lastIndexOf(".v");
        return Set.of("secrets", "configmaps").contains(record.resource())
                        && record.name().startsWith(RECORD_PREFIX)
                        && revision > RECORD_PREFIX.length()
                ? Optional.of(record.withName(record.name().substring(RECORD_PREFIX.length(), revision)))
                : Optional.empty();
    }
}
