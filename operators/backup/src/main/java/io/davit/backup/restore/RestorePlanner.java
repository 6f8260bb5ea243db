package io.davit.backup.restore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.content.ExtensionResources;
import io.davit.backup.content.ObjectJson;
import io.davit.backup.content.ObjectPath;
import io.davit.backup.migration.Migration;
import io.davit.backup.restore.PlannedAction.Action;
import io.davit.backup.restore.PlannedAction.Changes;
import io.davit.backup.restore.PlannedAction.LiveObject;
import io.davit.crds.backup.Restore.ConflictPolicy;
import io.davit.locations.BackupException;
import io.davit.repository.crypto.Spool;
import io.davit.repository.index.Entry;
import io.davit.repository.run.RunReader;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/** Compares a run with the cluster and plans an action for each object. */
final class RestorePlanner {

    private static final int CONCURRENCY = 8;
    private static final String NAMESPACES_RESOURCE = "namespaces";
    private static final String CRDS_RESOURCE = "customresourcedefinitions.apiextensions.k8s.io";
    private static final Set<String> DEPENDENCY_RESOURCES = Set.of(NAMESPACES_RESOURCE, CRDS_RESOURCE);

    private final RestoreFilter restoreFilter;
    private final ClusterObjectClient clusterObjects;
    private final ObjectPreparer objectPreparer;

    RestorePlanner(RestoreFilter restoreFilter, ClusterObjectClient clusterObjects, ObjectPreparer objectPreparer) {
        this.restoreFilter = restoreFilter;
        this.clusterObjects = clusterObjects;
        this.objectPreparer = objectPreparer;
    }

    /**
     * @param dependencyOnly whether the object is only a dependency of others, and so is restored only if missing
     */
    private record Candidate(Entry entry, ObjectPath sourcePath, boolean dependencyOnly) {}

    List<PlannedAction> planAll(RunReader run) {
        List<Candidate> others = new ArrayList<>();
        List<Candidate> dependencies = new ArrayList<>();
        try (var entries = run.entries()) {
            entries.forEach(entry -> ObjectPath.parse(entry.path()).ifPresent(path -> {
                boolean isDependency = DEPENDENCY_RESOURCES.contains(path.resource());
                boolean included = restoreFilter.includes(path);
                if (included || isDependency) {
                    (isDependency ? dependencies : others).add(new Candidate(entry, path, !included));
                }
            }));
        }
        List<PlannedAction> planned = new ArrayList<>(planAgainstCluster(others));
        Set<String> required = new HashSet<>();
        for (PlannedAction each : planned) {
            if (restoreFilter.namespaces().isEmpty()) {
                // Permission to restore a namespace must not allow creating CRDs, which affect all namespaces.
                required.add(CRDS_RESOURCE + "/" + each.sourcePath().resource());
            }
            if (each.sourcePath().namespace() != null) {
                required.add(NAMESPACES_RESOURCE + "/" + each.sourcePath().namespace());
            }
        }
        planned.addAll(planAgainstCluster(dependencies.stream()
                .map(this::applyLabelSelector)
                .filter(each -> !each.dependencyOnly()
                        || required.contains(each.sourcePath().toString()))
                .toList()));
        return planned;
    }

    /** Treats a Namespace or CRD that does not match the selector as only a dependency. */
    private Candidate applyLabelSelector(Candidate candidate) {
        return candidate.dependencyOnly()
                        || restoreFilter.selector() == null
                        || restoreFilter.matchesLabels(objectPreparer.readOriginal(candidate.entry()))
                ? candidate
                : new Candidate(candidate.entry(), candidate.sourcePath(), true);
    }

    /** Plans the objects with one list request per resource and namespace. */
    private List<PlannedAction> planAgainstCluster(List<Candidate> candidates) {
        Collection<List<Candidate>> groups = candidates.stream()
                .collect(Collectors.groupingBy(
                        each -> restoreFilter.targetPath(each.sourcePath()).listUrl(),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values();
        try (Spool spool = new Spool()) {
            return groups.stream()
                    .gather(Gatherers.mapConcurrent(CONCURRENCY, group -> planGroup(group, spool)))
                    .flatMap(List::stream)
                    .toList();
        }
    }

    /** Plans a group, holding one of its objects in memory at a time. */
    private List<PlannedAction> planGroup(List<Candidate> group, Spool spool) {
        Map<String, List<Candidate>> unmatched = group.stream()
                .collect(Collectors.groupingBy(
                        each -> restoreFilter.targetPath(each.sourcePath()).name(),
                        LinkedHashMap::new,
                        Collectors.toList()));
        List<PlannedAction> planned = new ArrayList<>();
        ObjectPath samplePath = restoreFilter.targetPath(group.getFirst().sourcePath());
        boolean listed = true;
        try {
            clusterObjects.list(samplePath, spool, (path, json) -> {
                for (Candidate each : Objects.requireNonNullElse(unmatched.remove(path.name()), List.<Candidate>of())) {
                    plan(each, json).ifPresent(planned::add);
                }
            });
        } catch (KubernetesClientException e) {
            if (!ExtensionResources.isUnavailable(samplePath.resource(), e)) {
                throw e;
            }
            listed = false;
        }
        unmatched.values().stream()
                .flatMap(List::stream)
                .forEach(each -> plan(each, null).ifPresent(planned::add));
        if (!listed) {
            planned.replaceAll(each -> each.action() == Action.CREATE ? each.withAction(Action.UNDECIDED, "") : each);
        }
        return planned;
    }

    /** Plans an object whose resource was unavailable earlier. */
    PlannedAction planDeferred(PlannedAction deferred) {
        return planObject(
                new Candidate(deferred.entry(), deferred.sourcePath(), false),
                objectPreparer.readOriginal(deferred.entry()),
                clusterObjects.getIfAvailable(deferred.targetPath()).orElse(null));
    }

    private Optional<PlannedAction> plan(Candidate candidate, byte @Nullable [] existing) {
        return InFlightBytesLimiter.withPermits(
                candidate.entry(),
                () -> Optional.of(objectPreparer.readOriginal(candidate.entry()))
                        .filter(copy -> candidate.dependencyOnly() || restoreFilter.matchesLabels(copy))
                        .map(copy -> planObject(
                                candidate,
                                copy,
                                existing == null
                                        ? null
                                        : ObjectJson.read(candidate.sourcePath().toString(), existing))));
    }

    private PlannedAction planObject(Candidate candidate, ObjectNode original, @Nullable ObjectNode existing) {
        ObjectPath sourcePath = candidate.sourcePath();
        String reason = ClusterOwnedObjects.skipReason(sourcePath, original)
                .orElseGet(() -> FinishedObjects.skipReason(sourcePath.resource(), original));
        if (!reason.isEmpty()) {
            return planCreate(candidate, original, existing, Changes.NONE).withAction(Action.OMIT, reason);
        }
        Migration.Result migrated;
        try {
            migrated = objectPreparer.migrate(sourcePath, original);
        } catch (BackupException e) {
            return planCreate(candidate, original, existing, Changes.NONE)
                    .withAction(Action.FAIL, String.valueOf(e.getMessage()));
        }
        ObjectNode copy = migrated.object();
        PlannedAction planned =
                planCreate(candidate, copy, existing, objectPreparer.describeChanges(sourcePath, original, migrated));
        if (existing == null || existing.path("metadata").has("deletionTimestamp")) {
            return planned;
        }
        ConflictPolicy policy = candidate.dependencyOnly()
                ? ConflictPolicy.Skip
                : restoreFilter.objectConflictPolicy(sourcePath.resource());
        List<String> differences = new ArrayList<>(objectPreparer.diffAgainstLive(sourcePath, copy, existing));
        if (!differences.isEmpty()
                && migrated.patched()
                && objectPreparer.matchesLiveAfterDefaulting(planned, existing)) {
            differences.clear();
        }
        // Not a conflict under Fail: an interrupted restore may have had to change the addresses.
        if (sourcePath.resource().equals("services") && policy != ConflictPolicy.Fail) {
            differences.addAll(ServiceAddresses.describeChangedPorts(copy, existing));
        }
        return planned.withAction(chooseAction(true, differences.isEmpty(), policy), String.join(", ", differences));
    }

    private PlannedAction planCreate(
            Candidate candidate, ObjectNode backedUp, @Nullable ObjectNode existing, Changes migration) {
        LiveObject present = existing == null ? null : LiveObject.of(existing);
        JsonNode owners = backedUp.path("metadata").path("ownerReferences").deepCopy();
        return new PlannedAction(
                candidate.entry(),
                candidate.sourcePath(),
                restoreFilter.targetPath(candidate.sourcePath()),
                ClusterObjectClient.uid(backedUp),
                owners,
                Action.CREATE,
                "",
                present,
                migration);
    }

    static Action chooseAction(boolean present, boolean equal, ConflictPolicy policy) {
        if (!present) {
            return Action.CREATE;
        }
        if (equal) {
            return Action.KEEP;
        }
        return switch (policy) {
            case Skip -> Action.SKIP;
            case Update -> Action.UPDATE;
            case Recreate -> Action.RECREATE;
            case Fail -> Action.REFUSE;
        };
    }

    static ObjectNode newNamespace(String name) {
        ObjectNode namespace = ObjectJson.newObject();
        namespace
                .put("apiVersion", "v1")
                .put("kind", "Namespace")
                .putObject("metadata")
                .put("name", name);
        return namespace;
    }
}
