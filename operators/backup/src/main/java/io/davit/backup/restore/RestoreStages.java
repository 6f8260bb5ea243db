package io.davit.backup.restore;

import io.davit.backup.content.DataPath;
import io.davit.backup.content.ExtensionResources;
import io.davit.backup.content.ObjectPath;
import io.davit.backup.content.Prerequisites;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Assigns the objects of a restore to its stages, and leaves out those after its last stage. */
final class RestoreStages {

    private final Set<RestoreStage> included;
    private final Map<RestoreStage, SortedMap<Integer, List<PlannedAction>>> stepsByStage =
            new EnumMap<>(RestoreStage.class);
    private final List<PlannedAction> all = new ArrayList<>();
    private final Set<ObjectPath> lastWorkloads = new HashSet<>();

    /** @param data the volumes and dumps that this restore or a later one brings back */
    RestoreStages(List<PlannedAction> planned, Databases databases, List<DataPath> data, RestoreFilter filter) {
        included = EnumSet.range(
                RestoreStage.DEFINITIONS, RestoreStage.last(filter.stages().stopAfter()));
        List<Database> awaited =
                data.stream().flatMap(path -> databases.find(path).stream()).toList();
        Set<String> prerequisites = prerequisiteUids(planned, awaited, databases, filter);
        for (PlannedAction each : planned) {
            RestoreStage stage = stageOf(each, awaited, prerequisites);
            if (stage == RestoreStage.WORKLOADS) {
                lastWorkloads.add(each.sourcePath());
            }
            if (included.contains(stage)) {
                all.add(each);
                stepsByStage
                        .computeIfAbsent(stage, _ -> new TreeMap<>())
                        .computeIfAbsent(stepOf(each.sourcePath().resource(), filter), _ -> new ArrayList<>())
                        .add(each);
            }
        }
    }

    Set<RestoreStage> included() {
        return included;
    }

    List<PlannedAction> all() {
        return all;
    }

    /** Returns the objects of a stage by their {@linkplain RestoreOrder step}. */
    SortedMap<Integer, List<PlannedAction>> steps(RestoreStage stage) {
        return stepsByStage.getOrDefault(stage, new TreeMap<>());
    }

    List<PlannedAction> objects(RestoreStage stage) {
        return steps(stage).values().stream().flatMap(List::stream).toList();
    }

    /** Returns whether the object may start pods, and is neither a database nor a prerequisite. */
    boolean waitsForDumps(PlannedAction object) {
        return lastWorkloads.contains(object.sourcePath());
    }

    /** Returns whether the restore creates the database's workload or, if the run lacks that, what leads to it. */
    boolean creates(Database database) {
        return objects(database.objects().isEmpty() ? RestoreStage.PREREQUISITES : RestoreStage.DATABASES).stream()
                .filter(each -> each.action() == PlannedAction.Action.CREATE)
                .anyMatch(each -> database.objects().isEmpty()
                        ? database.command().podSelector() != null
                        : database.objects().contains(each.sourcePath().toString()));
    }

    /** Returns the UIDs of the prerequisites, and of what they own. */
    private static Set<String> prerequisiteUids(
            List<PlannedAction> planned, List<Database> awaited, Databases databases, RestoreFilter filter) {
        Set<String> names = new HashSet<>(databases.prerequisitesOf(awaited).names());
        for (Database database : awaited) {
            if (names.addAll(databases.presumedPrerequisites(database))) {
                // A presumed operator would act on these before they have their status.
                filter.statusResources().stream()
                        .filter(ExtensionResources::isExtension)
                        .forEach(names::add);
            }
        }
        Prerequisites prerequisites = new Prerequisites(names);
        Set<String> uids = new HashSet<>();
        while (true) {
            if (!uids.addAll(planned.stream()
                    .filter(each -> prerequisites.includes(each.sourcePath())
                            || each.ownerReferences().findValuesAsText("uid").stream()
                                    .anyMatch(uids::contains))
                    .map(PlannedAction::uid)
                    .toList())) {
                return uids;
            }
        }
    }

    private static RestoreStage stageOf(PlannedAction object, List<Database> awaited, Set<String> prerequisites) {
        ObjectPath path = object.sourcePath();
        int step = RestoreOrder.stepOf(path.resource());
        if (step <= RestoreOrder.LAST_STEP_BEFORE_PODS) {
            return step <= RestoreOrder.NAMESPACE_STEP ? RestoreStage.DEFINITIONS : RestoreStage.CONFIGURATION;
        }
        if (awaited.stream().anyMatch(database -> database.objects().contains(path.toString()))) {
            return RestoreStage.DATABASES;
        }
        if (prerequisites.contains(object.uid())) {
            return RestoreStage.PREREQUISITES;
        }
        return switch (step) {
            case RestoreOrder.POLICY_STEP -> RestoreStage.POLICIES;
            case RestoreOrder.WEBHOOK_STEP -> RestoreStage.WEBHOOKS;
            default -> RestoreStage.WORKLOADS;
        };
    }

    /** A custom resource gets its status before the pods of its operator, which would act without it. */
    private static int stepOf(String resource, RestoreFilter filter) {
        return ExtensionResources.isExtension(resource)
                        && filter.statusResources().contains(resource)
                ? Math.min(RestoreOrder.LAST_STEP_BEFORE_PODS, RestoreOrder.stepOf(resource))
                : RestoreOrder.stepOf(resource);
    }
}
