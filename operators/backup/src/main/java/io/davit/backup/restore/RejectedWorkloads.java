package io.davit.backup.restore;

import io.davit.backup.restore.ObjectWriter.Result;
import io.davit.backup.restore.RestoreProgress.Outcome;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Remembers which objects of its databases a restore could not create, so that it does not wait for their pods. */
final class RejectedWorkloads {

    private final List<PlannedAction> planned;
    private final Map<String, Result> resultsByUid = new HashMap<>();

    RejectedWorkloads(RestoreStages stages) {
        this.planned = stages.objects(RestoreStage.DATABASES);
    }

    /** Records the latest attempt to restore any object. */
    void record(Result result) {
        if (result.outcome() == Outcome.Failed && result.planned().action() == PlannedAction.Action.CREATE) {
            resultsByUid.put(result.planned().uid(), result);
        } else {
            resultsByUid.remove(result.planned().uid());
        }
    }

    /** Returns a rejection if nothing that would create the database's pods has been restored. */
    Optional<Result> find(Database database) {
        List<PlannedAction> objects = planned.stream()
                .filter(each -> database.objects().contains(each.sourcePath().toString()))
                .toList();
        Set<String> uids = objects.stream().map(PlannedAction::uid).collect(Collectors.toSet());
        List<String> topLevel = objects.stream()
                .filter(each ->
                        each.ownerReferences().findValuesAsText("uid").stream().noneMatch(uids::contains))
                .map(PlannedAction::uid)
                .toList();
        return database.identified() && resultsByUid.keySet().containsAll(topLevel)
                ? topLevel.stream().findFirst().map(resultsByUid::get)
                : Optional.empty();
    }
}
