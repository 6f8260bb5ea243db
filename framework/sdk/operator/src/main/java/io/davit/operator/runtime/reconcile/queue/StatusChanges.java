package io.davit.operator.runtime.reconcile.queue;

import io.davit.operator.cache.Key;
import io.davit.operator.cache.ObjectChange;
import io.davit.operator.runtime.api.StatusManagers;
import io.davit.operator.runtime.reconcile.task.TaskCondition;
import io.davit.operator.runtime.reconcile.task.TaskNames;
import io.davit.operator.runtime.status.SharedReadiness;
import io.davit.operator.runtime.status.StatusReader;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/**
 * Enqueues a resource for the few changes of its status that the operator must react to: another operator's verdict, a
 * forgotten task, and the first write of another manager, such as a restore. Later writes of that manager do not count,
 * so that two controllers cannot answer each other forever.
 */
public final class StatusChanges {

    private final String operatorName;
    private final StatusReader statusReader;
    private final BiConsumer<Key, String> enqueue;
    private final Map<Key, Set<String>> answeredManagers = new ConcurrentHashMap<>();

    public StatusChanges(String operatorName, StatusReader statusReader, BiConsumer<Key, String> enqueue) {
        this.operatorName = operatorName;
        this.statusReader = statusReader;
        this.enqueue = enqueue;
    }

    public void onResourceChange(ObjectChange<HasMetadata> change) {
        if (change.after() == null) {
            answeredManagers.remove(Key.of(change.object()));
        } else if (change.before() != null && needsReaction(change.before(), change.after())) {
            enqueue.accept(Key.of(change.object()), "another client changed the conditions");
        }
    }

    private boolean needsReaction(HasMetadata before, HasMetadata after) {
        StatusManagers oldManagers = StatusManagers.of(before);
        StatusManagers newManagers = StatusManagers.of(after);
        if (!oldManagers.hasOtherThan(operatorName)
                && !newManagers.hasOtherThan(operatorName)
                && !oldManagers.anyAppliedTypeEndsWith(TaskCondition.OUTCOME_SUFFIX)) {
            return false;
        }
        List<Condition> oldConditions = statusReader.storedConditions(before);
        List<Condition> newConditions = statusReader.storedConditions(after);
        if (oldConditions.equals(newConditions)) {
            return false;
        }
        List<String> newcomers = newManagers.names().stream()
                .filter(name ->
                        !name.equals(operatorName) && !oldManagers.names().contains(name))
                .toList();
        return (!newcomers.isEmpty()
                        && answeredManagers
                                .computeIfAbsent(Key.of(after), any -> ConcurrentHashMap.newKeySet())
                                .addAll(newcomers))
                || !verdicts(oldConditions, oldManagers).equals(verdicts(newConditions, newManagers))
                || !tasks(newConditions, newManagers).containsAll(tasks(oldConditions, oldManagers));
    }

    /** The messages are omitted, because they may differ in each reconciliation. */
    private Map<String, String> verdicts(List<Condition> conditions, StatusManagers managers) {
        return SharedReadiness.verdictsOfOthers(operatorName, conditions, managers).stream()
                .collect(Collectors.toMap(Condition::getType, each -> String.valueOf(each.getStatus())));
    }

    private List<String> tasks(List<Condition> conditions, StatusManagers managers) {
        return TaskNames.recorded(operatorName, conditions, managers).toList();
    }
}
