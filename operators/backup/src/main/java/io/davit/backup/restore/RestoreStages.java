package io.davit.backup.restore;

import io.davit.backup.content.DataPath;
import io.davit.backup.content.ExtensionResources;
import io.davit.backup.content.ObjectPath;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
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

    /** @param data the volumes and dumps that this restore or a later one brings back */
    RestoreStages(
            List<PlannedAction> planned,
            Databases databases,
            List<DataPath> data,
            RestoreFilter filter,
            ObjectPreparer preparer) {
        included = EnumSet.range(
                RestoreStage.DEFINITIONS, RestoreStage.last(filter.stages().stopAfter()));
        List<Database> awaited =
                data.stream().flatMap(path -> databases.find(path).stream()).toList();
        for (PlannedAction each : planned) {
            RestoreStage stage = stageOf(each, awaited, databases, preparer);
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

    private static RestoreStage stageOf(
            PlannedAction object, List<Database> awaited, Databases databases, ObjectPreparer preparer) {
        ObjectPath path = object.sourcePath();
        int step = RestoreOrder.stepOf(path.resource());
        if (step <= RestoreOrder.LAST_STEP_BEFORE_PODS) {
            return step <= RestoreOrder.NAMESPACE_STEP ? RestoreStage.DEFINITIONS : RestoreStage.CONFIGURATION;
        }
        if (step >= RestoreOrder.POLICY_STEP) {
            return step == RestoreOrder.POLICY_STEP ? RestoreStage.POLICIES : RestoreStage.WEBHOOKS;
        }
        if (awaited.stream().anyMatch(database -> database.objects().contains(path.toString()))) {
            return RestoreStage.DATABASES;
        }
        boolean besideOperatedDatabase = awaited.stream()
                .anyMatch(database ->
                        database.operated() && database.dump().namespace().equals(path.namespace()));
        return besideOperatedDatabase && databases.isClient(path, preparer.readOriginal(object.entry()))
                ? RestoreStage.OPERATED_CLIENTS
                : RestoreStage.WORKLOADS;
    }

    /** A custom resource gets its status before the pods of its operator, which would act without it. */
    private static int stepOf(String resource, RestoreFilter filter) {
        return ExtensionResources.isExtension(resource)
                        && filter.statusResources().contains(resource)
                ? Math.min(RestoreOrder.LAST_STEP_BEFORE_PODS, RestoreOrder.stepOf(resource))
                : RestoreOrder.stepOf(resource);
    }
}
