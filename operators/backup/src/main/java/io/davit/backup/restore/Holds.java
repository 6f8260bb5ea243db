package io.davit.backup.restore;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.backup.content.DataPath;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Decides which objects must wait, because their pods would start without their data. Thread-safe. */
final class Holds {

    private final RestoreStages stages;
    private final RestoreFilter filter;
    private final ObjectPreparer preparer;

    /** The dumps of other Backups that databases lack, by namespace. Its tenant can write such a mark, so it holds no other. */
    private final Map<String, DataPath> foreignDumps = new ConcurrentHashMap<>();

    /** Why something is held in each target namespace. */
    private final Map<String, String> reasonsByNamespace = new ConcurrentHashMap<>();

    Holds(RestoreStages stages, RestoreFilter filter, ObjectPreparer preparer) {
        this.stages = stages;
        this.filter = filter;
        this.preparer = preparer;
    }

    void addForeignDump(DataPath dump) {
        foreignDumps.put(dump.namespace(), dump);
    }

    /** @param missingData the volumes and dumps of the run that are not back */
    Optional<String> holdIfNeeded(PlannedAction object, Set<DataPath> missingData) {
        if ((missingData.isEmpty() && foreignDumps.isEmpty()) || !object.mayWrite()) {
            return Optional.empty();
        }
        String resource = object.sourcePath().resource();
        if (RestoreOrder.stepOf(resource) == RestoreOrder.WEBHOOK_STEP
                || resource.equals("apiservices.apiregistration.k8s.io")) {
            return object.action() == PlannedAction.Action.CREATE
                    ? serverReason(object, missingData)
                    : Optional.empty();
        }
        String namespace = Objects.toString(object.targetPath().namespace(), "");
        Optional<String> reason = volumeReason(object, missingData)
                .or(() -> stages.waitsForDumps(object) ? dumpReason(namespace, missingData) : Optional.empty());
        reason.ifPresent(each -> reasonsByNamespace.put(namespace, each));
        return reason;
    }

    private Optional<String> volumeReason(PlannedAction object, Set<DataPath> missingData) {
        List<DataPath> nearby = missingData.stream()
                .filter(path -> path.isVolume()
                        && filter.targetNamespace(path.namespace())
                                .equals(object.targetPath().namespace()))
                .toList();
        if (nearby.isEmpty()) {
            return Optional.empty();
        }
        JsonNode workload = preparer.readMigrated(object.entry());
        return nearby.stream()
                .filter(path -> PvcReferences.mountsPvc(workload, path.name()))
                .findFirst()
                .map(Holds::waitsFor);
    }

    private Optional<String> dumpReason(String namespace, Set<DataPath> missingData) {
        return missingData.stream()
                .filter(path -> !path.isVolume())
                .findFirst()
                .map(Holds::waitsFor)
                .or(() -> Optional.ofNullable(foreignDumps.get(namespace))
                        .map(dump -> "%s from another run; to go on without it, delete the Lease %s/%s"
                                .formatted(waitsFor(dump), namespace, DumpMarks.leaseName(dump))));
    }

    /** A webhook or an APIService whose server is held would fail the requests of the next restore. */
    private Optional<String> serverReason(PlannedAction configuration, Set<DataPath> missingData) {
        List<String> namespaces = preparer.readMigrated(configuration.entry()).findValues("service").stream()
                .map(service -> service.path("namespace").asText())
                .toList();
        return Stream.concat(
                        missingData.stream()
                                .filter(path -> namespaces.contains(filter.targetNamespace(path.namespace())))
                                .map(Holds::waitsFor),
                        namespaces.stream().flatMap(namespace -> Stream.ofNullable(reasonsByNamespace.get(namespace))))
                .findFirst()
                .map("like its server, "::concat);
    }

    private static String waitsFor(DataPath data) {
        return "it waits until %s is restored".formatted(data);
    }
}
