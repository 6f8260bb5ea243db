package io.davit.backup.restore;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.backup.content.ObjectJson;
import io.davit.backup.content.ObjectPath;
import io.davit.backup.content.WorkloadResources;
import io.davit.crds.backup.Restore;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.crypto.Spool;
import io.davit.repository.run.RunReader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** Finds the workloads that can write to a database before its dump is in, because they are running. */
public final class RunningClients {

    private RunningClients() {}

    /** Returns those that the cluster has of a restore without a selector. */
    public static List<ObjectPath> find(ClusterClient api, RunReader run, Databases databases, Restore.Spec spec) {
        return find(
                new ClusterObjectClient(api, true),
                RunContents.requestedObjects(run, spec),
                databases,
                RestoreFilter.of(spec));
    }

    /** Returns the target paths of those among the objects of a run. */
    static List<ObjectPath> find(
            ClusterObjectClient cluster, List<ObjectPath> objects, Databases databases, RestoreFilter filter) {
        List<ObjectPath> running = new ArrayList<>();
        try (Spool spool = new Spool()) {
            objects.stream()
                    .filter(path -> WorkloadResources.isWorkload(path.resource()))
                    .collect(Collectors.groupingBy(
                            path -> path.withName(""), Collectors.mapping(ObjectPath::name, Collectors.toSet())))
                    .forEach((collection, names) -> cluster.list(filter.targetPath(collection), spool, (path, json) -> {
                        JsonNode live = ObjectJson.read(path.toString(), json);
                        if (names.contains(path.name())
                                && isRunning(path, live)
                                && databases.mayBeClient(collection.withName(path.name()), live)) {
                            running.add(path);
                        }
                    }));
        }
        running.sort(Comparator.comparing(ObjectPath::toString));
        return running;
    }

    private static boolean isRunning(ObjectPath path, JsonNode live) {
        return !WorkloadResources.hasBuiltInOwner(live)
                && live.at("/spec/replicas").asInt(1) > 0
                && !live.at("/spec/suspend").asBoolean()
                && FinishedObjects.skipReason(path.resource(), live).isEmpty();
    }
}
