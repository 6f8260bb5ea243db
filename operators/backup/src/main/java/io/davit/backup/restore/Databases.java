package io.davit.backup.restore;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.backup.content.DataPath;
import io.davit.backup.content.ExtensionResources;
import io.davit.backup.content.ObjectPath;
import io.davit.backup.content.Prerequisites;
import io.davit.backup.content.WorkloadResources;
import io.davit.crds.backup.Backup;
import io.davit.locations.BackupException;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.run.RunReader;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.util.function.SingletonSupplier;

/**
 * The databases that a run has dumps of, and what they need in order to start. Nothing records who uses a database, so
 * every other workload counts as a client.
 */
public final class Databases {

    private final Map<DataPath, Database> databases;
    private final List<String> addedPrerequisites;
    private final Prerequisites prerequisites;
    private final Supplier<OperatorCandidates> operators;

    private Databases(
            Map<DataPath, Database> databases,
            List<String> addedPrerequisites,
            Supplier<OperatorCandidates> operators) {
        this.databases = databases;
        this.addedPrerequisites = addedPrerequisites;
        this.operators = operators;
        this.prerequisites = prerequisitesOf(databases.values());
    }

    /**
     * @param addedPrerequisites those of all databases, besides the ones that their sources name
     * @param coveredVolumes those that hold a database whose source names none
     * @throws BackupException if one of those belongs to no database
     */
    public static Databases of(RunReader run, List<String> addedPrerequisites, List<String> coveredVolumes) {
        Map<DataPath, Database> databases = new LinkedHashMap<>();
        RunContents.dumps(run)
                .forEach((dump, command) -> databases.put(
                        dump,
                        locate(
                                run,
                                dump,
                                command,
                                !addedPrerequisites.isEmpty()
                                        || !Prerequisites.namedBy(command).isEmpty())));
        List<String> candidates = databases.values().stream()
                .flatMap(database -> database.coveredVolumes().stream())
                .map(DataPath::toString)
                .toList();
        for (String volume : coveredVolumes) {
            if (!candidates.contains(volume)) {
                throw new BackupException(
                        "VolumeNotFound",
                        "no dump of the run can cover %s; the candidates are %s".formatted(volume, candidates));
            }
        }
        databases.replaceAll((_, database) -> database.covering(coveredVolumes));
        return new Databases(databases, addedPrerequisites, SingletonSupplier.of(() -> OperatorCandidates.of(run)));
    }

    /** Returns what has been named for these databases. */
    public Prerequisites prerequisitesOf(Collection<Database> selected) {
        return new Prerequisites(selected.stream()
                .flatMap(database ->
                        Stream.concat(Prerequisites.namedBy(database.command()).stream(), addedPrerequisites.stream()))
                .collect(Collectors.toCollection(TreeSet::new)));
    }

    /** Returns what stands in for the prerequisites that the user has not named: its owners, and whoever may manage them. */
    public List<String> presumedPrerequisites(Database database) {
        return !database.lacksPrerequisites()
                ? List.of()
                : Stream.concat(
                                database.owners().stream().map(ObjectPath::toString),
                                operators.get().withAccessTo(database.owners()).stream())
                        .filter(name -> !database.objects().contains(name))
                        .toList();
    }

    /** Returns the names among which the user is likely to find the prerequisites. */
    public List<String> suggestPrerequisites(Database database) {
        List<String> presumed = presumedPrerequisites(database);
        if (!database.identified()) {
            return Stream.concat(presumed.stream(), database.objects().stream().sorted())
                    .toList();
        }
        return presumed.isEmpty()
                ? operators.get().withAnyAccess().stream()
                        .filter(name -> !database.objects().contains(name))
                        .toList()
                : presumed;
    }

    public Collection<Database> all() {
        return databases.values();
    }

    public Optional<Database> find(DataPath dump) {
        return Optional.ofNullable(databases.get(dump));
    }

    /** Returns the live Deployments and StatefulSets of a namespace. */
    public static Stream<HasMetadata> liveWorkloads(ClusterClient api, String namespace) {
        return Stream.concat(
                listIfServed(api, StatefulSet.class, namespace), listIfServed(api, Deployment.class, namespace));
    }

    /** A standalone application serves no workloads. */
    private static <T extends HasMetadata> Stream<T> listIfServed(ClusterClient api, Class<T> kind, String namespace) {
        try {
            return api.list(kind, namespace).toList().stream();
        } catch (KubernetesClientException e) {
            if (e.getCode() != 404) {
                throw e;
            }
            return Stream.empty();
        }
    }

    /**
     * Returns the live Deployments and StatefulSets that may write to the database.
     *
     * @param namespace the one that it is restored into
     */
    public List<HasMetadata> liveClients(ClusterClient api, Database database, String namespace) {
        return liveWorkloads(api, namespace)
                .filter(workload -> isNearbyClient(
                        ObjectPath.of(workload).withNamespace(database.dump().namespace()), api.toTree(workload)))
                .toList();
    }

    /** Returns whether the object may run pods that write to a database in any namespace. */
    boolean mayBeClient(ObjectPath path, JsonNode object) {
        return !isInfrastructure(path, object)
                && !prerequisites.includes(path)
                && in(path).noneMatch(database -> database.identified() && isPartOf(database, path, object));
    }

    /**
     * Returns whether the object must not run while a dump in its namespace is restored. Until the prerequisites are named,
     * any workload with a role may be one.
     */
    boolean isNearbyClient(ObjectPath path, JsonNode object) {
        return in(path).findAny().isPresent()
                && object.path("spec").findValue("containers") != null
                && mayBeClient(path, object)
                && in(path).noneMatch(database -> database.lacksPrerequisites()
                        && (isPartOf(database, path, object)
                                || (!database.owners().isEmpty()
                                        && operators.get().hasRole(path, object))));
    }

    private Stream<Database> in(ObjectPath neighbor) {
        return all().stream().filter(database -> database.dump().namespace().equals(neighbor.namespace()));
    }

    private static boolean isPartOf(Database database, ObjectPath path, JsonNode object) {
        return database.objects().contains(path.toString())
                || (WorkloadResources.isServer(path.resource()) && database.isRunBy(object));
    }

    /** Returns whether the restore itself depends on the workload. */
    static boolean isInfrastructure(ObjectPath path, JsonNode workload) {
        return "kube-system".equals(path.namespace()) || isBackupOperator(workload);
    }

    private static boolean isBackupOperator(JsonNode workload) {
        return workload.findValues("env").stream()
                .flatMap(JsonNode::valueStream)
                .anyMatch(variable -> variable.path("name").asText().startsWith("DAVIT_BACKUP_"));
    }

    /** An object that runs pods, or may own one that does. */
    private record Candidate(
            ObjectPath path,
            String uid,
            List<String> owners,
            boolean named,
            boolean stateful,
            boolean hasCustomOwner,
            boolean hasContainers) {

        static Candidate of(ObjectPath path, JsonNode object, Backup.Command command) {
            JsonNode owners = object.at("/metadata/ownerReferences");
            List<String> ownerKinds = owners.findValuesAsText("kind");
            boolean server = WorkloadResources.isServer(path.resource()) && !ownerKinds.contains("Job");
            return new Candidate(
                    path,
                    ClusterObjectClient.uid(object),
                    owners.findValuesAsText("uid"),
                    server && Database.pointsTo(command, object),
                    server && Database.hasPvcs(object),
                    server
                            && owners.findValuesAsText("apiVersion").stream()
                                    .anyMatch(version -> !WorkloadResources.isBuiltInOwner(version)),
                    object.path("spec").findValue("containers") != null);
        }

        boolean isCustom() {
            return ExtensionResources.isExtension(path.resource());
        }
    }

    private static Database locate(RunReader run, DataPath dump, Backup.Command command, boolean hasPrerequisites) {
        List<Candidate> candidates = new ArrayList<>();
        Map<String, String> pvsByPvc = new HashMap<>();
        RunContents.forEachObject(
                run,
                path -> (path.namespace() == null || dump.namespace().equals(path.namespace()))
                        && (WorkloadResources.isServer(path.resource())
                                || path.resource().equals(VolumeBinding.PVCS_RESOURCE)
                                || (ExtensionResources.isExtension(path.resource())
                                        && !path.group().equals("davit.io"))),
                (path, object) -> {
                    if (path.resource().equals(VolumeBinding.PVCS_RESOURCE)) {
                        pvsByPvc.put(path.name(), object.at("/spec/volumeName").asText());
                    } else {
                        candidates.add(Candidate.of(path, object, command));
                    }
                });
        boolean named = candidates.stream().anyMatch(Candidate::named);
        Set<Candidate> members = withRelatives(
                candidates.stream()
                        .filter(each -> named ? each.named() : each.stateful() && !hasPrerequisites)
                        .toList(),
                candidates);
        Set<ObjectPath> paths = members.stream().map(Candidate::path).collect(Collectors.toSet());

        Map<String, String> originalPvs = new HashMap<>();
        Database.claimNames(command).forEach(name -> originalPvs.put(name, pvsByPvc.getOrDefault(name, "")));
        RunContents.forEachObject(
                run,
                paths::contains,
                (_, object) -> pvsByPvc.forEach((pvc, pv) -> {
                    if (PvcReferences.mountsPvc(object, pvc)) {
                        originalPvs.put(pvc, pv);
                    }
                }));
        boolean identified = named || hasPrerequisites || (members.isEmpty() && command.podSelector() != null);
        List<ObjectPath> owners = candidates.stream()
                .filter(each -> each.isCustom()
                        && (members.contains(each)
                                || (!named && each.path().namespace() != null && !each.hasContainers())))
                .map(Candidate::path)
                .toList();
        boolean mayNeedOthers =
                !owners.isEmpty() || members.stream().anyMatch(each -> each.hasCustomOwner() || !identified);
        return new Database(
                dump,
                command,
                paths.stream().map(ObjectPath::toString).collect(Collectors.toSet()),
                originalPvs,
                identified,
                owners,
                mayNeedOthers && !hasPrerequisites);
    }

    /** Adds the owners of the objects, and the replicas that their built-in owners have. */
    private static Set<Candidate> withRelatives(List<Candidate> objects, List<Candidate> candidates) {
        Set<Candidate> members = new HashSet<>(objects);
        while (true) {
            Set<String> owners =
                    members.stream().flatMap(each -> each.owners().stream()).collect(Collectors.toSet());
            Set<String> controllers = members.stream()
                    .filter(each -> !each.isCustom())
                    .map(Candidate::uid)
                    .collect(Collectors.toSet());
            if (!members.addAll(candidates.stream()
                    .filter(each -> owners.contains(each.uid())
                            || each.owners().stream().anyMatch(controllers::contains))
                    .toList())) {
                return members;
            }
        }
    }
}
