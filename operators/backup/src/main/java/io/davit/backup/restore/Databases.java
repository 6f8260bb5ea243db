package io.davit.backup.restore;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.backup.content.DataPath;
import io.davit.backup.content.ExtensionResources;
import io.davit.backup.content.ObjectPath;
import io.davit.crds.backup.Backup;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.run.RunReader;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells the databases that a run has dumps of from their clients. Nothing records who uses a database, so every other
 * workload in its namespace counts as a client.
 */
public final class Databases {

    private static final Set<String> SERVER_RESOURCES = Set.of(
            "pods",
            "replicasets.apps",
            "deployments.apps",
            "statefulsets.apps",
            "daemonsets.apps",
            "replicationcontrollers");
    private static final Set<String> JOB_RESOURCES = Set.of("jobs.batch", "cronjobs.batch");
    private static final Set<String> BINDING_RESOURCES =
            Set.of("rolebindings.rbac.authorization.k8s.io", "clusterrolebindings.rbac.authorization.k8s.io");

    private final Map<DataPath, Database> databases = new LinkedHashMap<>();

    /** The ServiceAccounts that have been granted a role, as {@code namespace/name}. Operators run as one of them. */
    private final Set<String> apiUsers = new HashSet<>();

    private Databases() {}

    public static Databases of(RunReader run) {
        Databases result = new Databases();
        RunContents.dumps(run).forEach((dump, command) -> result.databases.put(dump, locate(run, dump, command)));
        if (result.all().stream().anyMatch(Database::operated)) {
            RunContents.forEachObject(
                    run,
                    path -> BINDING_RESOURCES.contains(path.resource()),
                    (path, binding) -> binding.path("subjects")
                            .forEach(subject -> result.apiUsers.add(
                                    subject.path("namespace").asText(path.namespace()) + "/"
                                            + subject.path("name").asText())));
        }
        return result;
    }

    public Collection<Database> all() {
        return databases.values();
    }

    public Optional<Database> find(DataPath dump) {
        return Optional.ofNullable(databases.get(dump));
    }

    /** Returns the live Deployments and StatefulSets of a namespace. */
    public static Stream<HasMetadata> liveWorkloads(ClusterClient api, String namespace) {
        return Stream.concat(api.list(StatefulSet.class, namespace), api.list(Deployment.class, namespace));
    }

    /**
     * Returns the live Deployments and StatefulSets that may write to the database.
     *
     * @param namespace the one that it is restored into
     */
    public List<HasMetadata> liveClients(ClusterClient api, Database database, String namespace) {
        return liveWorkloads(api, namespace)
                .filter(workload -> isClient(
                        new ObjectPath(
                                "apps",
                                "v1",
                                workload.getPlural(),
                                database.dump().namespace(),
                                workload.getMetadata().getName()),
                        api.toTree(workload)))
                .toList();
    }

    /** Returns whether the object runs pods that may write to a database in its namespace. */
    boolean isClient(ObjectPath path, JsonNode object) {
        List<Database> nearby = all().stream()
                .filter(database -> database.dump().namespace().equals(path.namespace()))
                .toList();
        if (nearby.isEmpty() || "kube-system".equals(path.namespace()) || isBackupOperator(object)) {
            return false;
        }
        if (JOB_RESOURCES.contains(path.resource())) {
            return true;
        }
        boolean server = SERVER_RESOURCES.contains(path.resource());
        boolean runsPods = server
                || (ExtensionResources.isExtension(path.resource())
                        && object.path("spec").findValue("containers") != null);
        boolean isDatabase = nearby.stream()
                .anyMatch(database ->
                        database.objects().contains(path.toString()) || (server && database.isRunBy(object)));
        boolean mayBeOperator = nearby.stream().anyMatch(Database::operated)
                && object.path("spec").findValuesAsText("serviceAccountName").stream()
                        .anyMatch(name -> apiUsers.contains(path.namespace() + "/" + name));
        return runsPods && !isDatabase && !mayBeOperator;
    }

    private static boolean isBackupOperator(JsonNode workload) {
        return workload.findValues("env").stream()
                .flatMap(JsonNode::valueStream)
                .anyMatch(variable -> variable.path("name").asText().startsWith("DAVIT_BACKUP_"));
    }

    /** An object that runs pods, or may own one that does. */
    private record Candidate(
            ObjectPath path, String uid, List<String> owners, boolean named, boolean stateful, boolean hasCustomOwner) {

        static Candidate of(ObjectPath path, JsonNode object, Backup.Command command) {
            JsonNode owners = object.at("/metadata/ownerReferences");
            List<String> ownerKinds = owners.findValuesAsText("kind");
            boolean server = SERVER_RESOURCES.contains(path.resource()) && !ownerKinds.contains("Job");
            return new Candidate(
                    path,
                    ClusterObjectClient.uid(object),
                    owners.findValuesAsText("uid"),
                    server && Database.pointsTo(command, object),
                    server && Database.hasPvcs(object),
                    server
                            && owners.findValuesAsText("apiVersion").stream()
                                    .anyMatch(version -> !version.equals("apps/v1") && !version.equals("v1")));
        }

        boolean isCustom() {
            return ExtensionResources.isExtension(path.resource());
        }
    }

    private static Database locate(RunReader run, DataPath dump, Backup.Command command) {
        List<Candidate> candidates = new ArrayList<>();
        Map<String, String> pvsByPvc = new HashMap<>();
        RunContents.forEachObject(
                run,
                path -> dump.namespace().equals(path.namespace())
                        && (SERVER_RESOURCES.contains(path.resource())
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
                        .filter(each -> named ? each.named() : each.stateful())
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
        return new Database(
                dump,
                command,
                paths.stream().map(ObjectPath::toString).collect(Collectors.toSet()),
                originalPvs,
                named || (members.isEmpty() && command.podSelector() != null),
                members.stream().anyMatch(Candidate::hasCustomOwner)
                        || (!named && candidates.stream().anyMatch(Candidate::isCustom)));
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
