package io.davit.backup.restore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.content.ExtensionResources;
import io.davit.backup.content.ObjectJson;
import io.davit.backup.content.ObjectPath;
import io.davit.backup.migration.Migration;
import io.davit.backup.restore.PlannedAction.Action;
import io.davit.backup.restore.PlannedAction.Changes;
import io.davit.backup.restore.PlannedAction.Present;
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
final class RestorePlan {

    private static final int AT_ONCE = 8;
    private static final String NAMESPACES = "namespaces";
    private static final String DEFINITIONS = "customresourcedefinitions.apiextensions.k8s.io";
    private static final Set<String> NEEDED_BY_OTHERS = Set.of(NAMESPACES, DEFINITIONS);

    private final RestoreFilter restoreFilter;
    private final ClusterObjects cluster;
    private final ObjectPreparer objectPreparer;

    RestorePlan(RestoreFilter restoreFilter, ClusterObjects cluster, ObjectPreparer objectPreparer) {
        this.restoreFilter = restoreFilter;
        this.cluster = cluster;
        this.objectPreparer = objectPreparer;
    }

    /**
     * @param needed whether the object is only a dependency of others, and so is restored only if missing
     */
    private record Wanted(Entry entry, ObjectPath from, boolean needed) {}

    List<PlannedAction> all(RunReader run) {
        List<Wanted> others = new ArrayList<>();
        List<Wanted> foundations = new ArrayList<>();
        try (var entries = run.entries()) {
            entries.forEach(entry -> ObjectPath.parse(entry.path()).ifPresent(path -> {
                boolean foundation = NEEDED_BY_OTHERS.contains(path.resource());
                boolean own = restoreFilter.wants(path);
                if (own || foundation) {
                    (foundation ? foundations : others).add(new Wanted(entry, path, !own));
                }
            }));
        }
        List<PlannedAction> planned = new ArrayList<>(look(others));
        Set<String> needed = new HashSet<>();
        for (PlannedAction each : planned) {
            if (restoreFilter.namespaces().isEmpty()) {
                // Permission to restore a namespace must not allow creating CRDs, which affect all namespaces.
                needed.add(DEFINITIONS + "/" + each.from().resource());
            }
            if (each.from().namespace() != null) {
                needed.add(NAMESPACES + "/" + each.from().namespace());
            }
        }
        planned.addAll(look(foundations.stream()
                .map(this::byLabels)
                .filter(each -> !each.needed() || needed.contains(each.from().toString()))
                .toList()));
        return planned;
    }

    /** Treats a Namespace or CRD that does not match the selector as only a dependency. */
    private Wanted byLabels(Wanted foundation) {
        return foundation.needed()
                        || restoreFilter.selector() == null
                        || restoreFilter.wantsLabels(objectPreparer.original(foundation.entry()))
                ? foundation
                : new Wanted(foundation.entry(), foundation.from(), true);
    }

    /** Plans the objects with one list request per resource and namespace. */
    private List<PlannedAction> look(List<Wanted> wanted) {
        Collection<List<Wanted>> groups = wanted.stream()
                .collect(Collectors.groupingBy(
                        each -> restoreFilter.target(each.from()).listUrl(), LinkedHashMap::new, Collectors.toList()))
                .values();
        try (Spool spool = new Spool()) {
            return groups.stream()
                    .gather(Gatherers.mapConcurrent(AT_ONCE, group -> group(group, spool)))
                    .flatMap(List::stream)
                    .toList();
        }
    }

    /** Plans a group, holding one of its objects in memory at a time. */
    private List<PlannedAction> group(List<Wanted> group, Spool spool) {
        Map<String, List<Wanted>> unseen = group.stream()
                .collect(Collectors.groupingBy(
                        each -> restoreFilter.target(each.from()).name(), LinkedHashMap::new, Collectors.toList()));
        List<PlannedAction> planned = new ArrayList<>();
        ObjectPath any = restoreFilter.target(group.getFirst().from());
        boolean listed = true;
        try {
            cluster.list(any, spool, (path, json) -> {
                for (Wanted each : Objects.requireNonNullElse(unseen.remove(path.name()), List.<Wanted>of())) {
                    plan(each, json).ifPresent(planned::add);
                }
            });
        } catch (KubernetesClientException e) {
            if (!ExtensionResources.isUnavailable(any.resource(), e)) {
                throw e;
            }
            listed = false;
        }
        unseen.values().stream()
                .flatMap(List::stream)
                .forEach(each -> plan(each, null).ifPresent(planned::add));
        if (!listed) {
            planned.replaceAll(each -> each.action() == Action.CREATE ? each.with(Action.UNDECIDED, "") : each);
        }
        return planned;
    }

    /** Plans an object whose resource was unavailable earlier. */
    PlannedAction decide(PlannedAction undecided) {
        return decide(
                new Wanted(undecided.entry(), undecided.from(), false),
                objectPreparer.original(undecided.entry()),
                cluster.getIfAvailable(undecided.to()).orElse(null));
    }

    private Optional<PlannedAction> plan(Wanted wanted, byte @Nullable [] present) {
        return InFlightBytes.with(
                wanted.entry(),
                () -> Optional.of(objectPreparer.original(wanted.entry()))
                        .filter(copy -> wanted.needed() || restoreFilter.wantsLabels(copy))
                        .map(copy -> decide(
                                wanted,
                                copy,
                                present == null
                                        ? null
                                        : ObjectJson.read(wanted.from().toString(), present))));
    }

    private PlannedAction decide(Wanted wanted, ObjectNode original, @Nullable ObjectNode present) {
        ObjectPath from = wanted.from();
        String why =
                ClusterOwnedObjects.why(from, original).orElseGet(() -> FinishedObjects.why(from.resource(), original));
        if (!why.isEmpty()) {
            return creation(wanted, original, present, Changes.NONE).with(Action.LEAVE_OUT, why);
        }
        Migration.Result migrated;
        try {
            migrated = objectPreparer.migrate(from, original);
        } catch (BackupException e) {
            return creation(wanted, original, present, Changes.NONE).with(Action.FAIL, String.valueOf(e.getMessage()));
        }
        ObjectNode copy = migrated.object();
        PlannedAction planned = creation(wanted, copy, present, objectPreparer.changes(from, original, migrated));
        if (present == null || present.path("metadata").has("deletionTimestamp")) {
            return planned;
        }
        ConflictPolicy policy = wanted.needed() ? ConflictPolicy.Skip : restoreFilter.policyOfObject(from.resource());
        List<String> differences = new ArrayList<>(objectPreparer.differences(from, copy, present));
        if (!differences.isEmpty() && migrated.patched() && objectPreparer.matchesWithDefaults(planned, present)) {
            differences.clear();
        }
        // Not a conflict under Fail: an interrupted restore may have had to change the addresses.
        if (from.resource().equals("services") && policy != ConflictPolicy.Fail) {
            differences.addAll(ServiceAddresses.changedPorts(copy, present));
        }
        return planned.with(action(true, differences.isEmpty(), policy), String.join(", ", differences));
    }

    private PlannedAction creation(Wanted wanted, ObjectNode copy, @Nullable ObjectNode present, Changes migration) {
        Present found = present == null
                ? null
                : new Present(
                        ClusterObjects.uid(present),
                        present.path("metadata").path("ownerReferences").deepCopy());
        JsonNode owners = copy.path("metadata").path("ownerReferences").deepCopy();
        return new PlannedAction(
                wanted.entry(),
                wanted.from(),
                restoreFilter.target(wanted.from()),
                ClusterObjects.uid(copy),
                owners,
                Action.CREATE,
                "",
                found,
                migration);
    }

    static Action action(boolean present, boolean equal, ConflictPolicy policy) {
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

    static ObjectNode namespace(String name) {
        ObjectNode namespace = ObjectJson.object();
        namespace
                .put("apiVersion", "v1")
                .put("kind", "Namespace")
                .putObject("metadata")
                .put("name", name);
        return namespace;
    }
}
