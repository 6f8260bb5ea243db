package io.davit.backup.recovery;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.content.DataPath;
import io.davit.backup.content.NearestName;
import io.davit.backup.content.ObjectPath;
import io.davit.backup.content.Prerequisites;
import io.davit.backup.migration.Migration;
import io.davit.backup.restore.Advice;
import io.davit.backup.restore.Database;
import io.davit.backup.restore.Databases;
import io.davit.backup.restore.DumpOverlaps;
import io.davit.backup.restore.RestoreSpecBuilder;
import io.davit.backup.restore.RunContents;
import io.davit.backup.restore.RunNames;
import io.davit.crds.backup.Restore;
import io.davit.locations.BackupException;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.run.RunId;
import io.davit.repository.run.RunReader;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the options of one attempt select in a run. Unlike a {@link RecoveryPlan}, it does not change as the attempt proceeds. */
public final class RecoveryScope {

    /** A restored BackupLocation would write to the bucket with production's credentials. */
    private static final String LOCATIONS = "backuplocations.davit.io";

    private final RunReader run;
    private final RecoveryRequest request;
    private final Databases databases;
    private final RunNames names;
    private final Map<DataPath, String> overlaps;
    private final Map<ObjectPath, List<WorkloadTree.Member>> families;

    /**
     * A workload, or its topmost owner, with inline volumes.
     *
     * @param leftOut whether a rehearsal does not create it, because it would write to them
     */
    public record InlineVolumeUser(ObjectPath workload, List<String> volumes, boolean leftOut) {}

    private RecoveryScope(
            RunReader run,
            RecoveryRequest request,
            Databases databases,
            RunNames names,
            Map<ObjectPath, List<WorkloadTree.Member>> families) {
        this.run = run;
        this.request = request;
        this.databases = databases;
        this.names = names;
        this.families = families;
        Restore.Spec spec = requestedSpec().build();
        this.overlaps = DumpOverlaps.resolve(
                databases.all(), RunContents.requestedData(run, spec), spec, Advice.RECOVER_COMMAND);
    }

    /** @throws BackupException if a name in the request matches nothing */
    public static RecoveryScope resolve(
            ClusterClient api, RunReader run, RecoveryRecord record, RecoveryRequest given) {
        RunId id = run.run().id();
        Databases databases = Databases.of(run, given.prerequisites(), given.coveredVolumes());
        RunNames names = RunNames.of(run, databases, api);
        reject(Stream.concat(
                        names.findMismatches(given.toSpec(id).build()).stream(),
                        names.findMissingPrerequisites(given.prerequisites(), Set.of()).stream())
                .distinct()
                .map(each -> each.describe(Advice.RECOVER_COMMAND))
                .toList());
        RecoveryRequest request = record.request(id)
                .map(earlier -> given.continuing(
                        earlier,
                        names.findMismatches(earlier.toSpec(id).build()).stream()
                                .map(RunNames.Mismatch::name)
                                .collect(Collectors.toSet())))
                .orElse(given);
        RecoveryScope scope = new RecoveryScope(
                run,
                request,
                request.prerequisites().equals(given.prerequisites())
                                && request.coveredVolumes().equals(given.coveredVolumes())
                        ? databases
                        : Databases.of(run, request.prerequisites(), request.coveredVolumes()),
                names,
                WorkloadTree.of(run, request.toSpec(id).build()).families());
        requireAmong(
                "--share-volumes-of",
                request.sharingWorkloads(),
                scope.inlineVolumeUsers().stream()
                        .map(each -> each.workload().toString())
                        .toList());
        return scope;
    }

    static void requireAmong(String option, Collection<String> given, Collection<String> known) {
        reject(given.stream()
                .filter(name -> !known.contains(name))
                .map(name -> option + ": " + NearestName.describeMismatch(name, known))
                .toList());
    }

    /** Ends the attempt if there is any message about a name that matches nothing. */
    public static void reject(List<String> mismatches) {
        if (!mismatches.isEmpty()) {
            throw new BackupException(
                    "Missing", String.join(". ", mismatches) + ". Nothing was changed: correct or remove that");
        }
    }

    /**
     * Fails if the request excludes the Namespace or the PVC of data that is to be overwritten. That leaves out only the
     * object, although the user may mean to protect what is in it.
     */
    public void requireNoExcludedHolder(List<String> overwritten) {
        reject(overwritten.stream()
                .flatMap(name -> DataPath.parse(name).stream())
                .flatMap(data -> holdersOf(data)
                        .filter(request.excluded()::contains)
                        .map(holder ->
                                "--exclude: %s matches only that object, and not its data: add --exclude %s to keep the data, or --overwrite=%2$s to erase it"
                                        .formatted(holder, data)))
                .toList());
    }

    private Stream<String> holdersOf(DataPath data) {
        List<DataPath> volumes =
                databases.find(data).map(Database::coveredVolumes).orElse(List.of(data));
        return Stream.concat(
                Stream.of("namespaces/" + data.namespace()),
                volumes.stream().map(volume -> "persistentvolumeclaims/" + volume.qualifiedName()));
    }

    /** Returns the request, with what it has inherited from earlier attempts. */
    public RecoveryRequest request() {
        return request;
    }

    public Databases databases() {
        return databases;
    }

    /** Returns the objects and data of the run that a name selects. */
    public List<String> matches(String name) {
        return names.matches(name);
    }

    /** Returns a new spec for a Restore of this scope. */
    public RestoreSpecBuilder toSpec() {
        // A later Restore excludes the dumps that are back, and so would ask for their files.
        return requestedSpec().exclude(overlaps.keySet());
    }

    /** Returns a warning for each volume whose files are left out in favor of a dump. */
    Collection<String> overlapWarnings() {
        return overlaps.values();
    }

    private RestoreSpecBuilder requestedSpec() {
        return request.toSpec(run.run().id()).exclude(leftOutWorkloads()).exclude(leftOutOfRehearsal());
    }

    public List<InlineVolumeUser> inlineVolumeUsers() {
        List<InlineVolumeUser> users = new ArrayList<>();
        families.forEach((root, members) -> {
            List<InlineVolume> volumes = members.stream()
                    .flatMap(member -> member.volumes().stream())
                    .toList();
            if (!volumes.isEmpty()) {
                users.add(new InlineVolumeUser(
                        root,
                        volumes.stream().map(InlineVolume::source).distinct().toList(),
                        request.rehearsal()
                                && volumes.stream().anyMatch(InlineVolume::writable)
                                && !request.sharingWorkloads().contains(root.toString())));
            }
        });
        return users;
    }

    private Set<String> leftOutWorkloads() {
        return inlineVolumeUsers().stream()
                .filter(InlineVolumeUser::leftOut)
                .flatMap(user -> families.getOrDefault(user.workload(), List.of()).stream())
                .map(member -> member.path().toString())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the BackupLocations, and the dumps that would reach production's volumes or a database outside the run. */
    public List<String> leftOutOfRehearsal() {
        if (!request.rehearsal()) {
            return List.of();
        }
        Set<String> workloads = leftOutWorkloads();
        return Stream.concat(
                        matches(LOCATIONS).stream(),
                        databases.all().stream()
                                .filter(database -> database.objects().stream().anyMatch(workloads::contains)
                                        || (database.command().podSelector() == null
                                                && (!database.identified()
                                                        || database.objects().isEmpty())))
                                .map(database -> database.dump().toString()))
                .toList();
    }

    /** Returns the workloads that had a ready pod in the backup. */
    List<ObjectPath> formerlyReadyWorkloads() {
        Set<String> leftOut = leftOutWorkloads();
        return members()
                .filter(WorkloadTree.Member::wasReady)
                .map(WorkloadTree.Member::path)
                .filter(path -> !leftOut.contains(path.toString()))
                .toList();
    }

    /** Returns the workloads and custom resources that start before these databases have their dumps. */
    public List<ObjectPath> startedEarly(List<Database> awaited) {
        Prerequisites named = databases.prerequisitesOf(awaited);
        List<String> presumed = awaited.stream()
                .flatMap(database -> databases.presumedPrerequisites(database).stream())
                .toList();
        Set<String> leftOut = leftOutWorkloads();
        return members()
                .filter(member -> !member.dependent())
                .map(WorkloadTree.Member::path)
                .filter(path -> (named.includes(path) || presumed.contains(path.toString()))
                        && !leftOut.contains(path.toString()))
                .toList();
    }

    /** Returns what may go wrong with the prerequisites of these databases. */
    List<String> prerequisiteWarnings(List<Database> awaited) {
        List<String> warnings = new ArrayList<>();
        Prerequisites named = databases.prerequisitesOf(awaited);
        names.findMissingPrerequisites(named.names(), Set.of())
                .forEach(each -> warnings.add(
                        "the Backup's prerequisite %s. Install it first, or name another with --prerequisite"
                                .formatted(each.message())));
        Set<String> requested = RunContents.requestedObjects(run, toSpec().build()).stream()
                .flatMap(Prerequisites::namesOf)
                .filter(named.names()::contains)
                .collect(Collectors.toSet());
        named.names().stream()
                .filter(name -> !requested.contains(name) && !matches(name).isEmpty() && !names.existsInCluster(name))
                .forEach(name -> warnings.add(
                        "the options leave out the prerequisite %s, which the cluster lacks".formatted(name)));
        for (Database database : awaited) {
            database.owners().stream()
                    .filter(owner -> database.objects().contains(owner.toString()))
                    .flatMap(owner -> families.getOrDefault(owner, List.of()).stream())
                    .filter(member -> member.wasReady()
                            && !named.includes(member.path())
                            && awaited.stream()
                                    .noneMatch(each -> each.objects()
                                            .contains(member.path().toString())))
                    .forEach(member -> warnings.add(
                            "%s has the same owner as the database of %s, so its operator may start it before the dump: to allow that, add --prerequisite %1$s"
                                    .formatted(member.path(), database.dump())));
        }
        if (awaited.stream().noneMatch(Database::lacksPrerequisites)
                && !startedEarly(awaited).isEmpty()) {
            request.statusOf().stream()
                    .filter(resource -> !named.names().contains(resource))
                    .forEach(resource -> warnings.add(
                            "if a prerequisite is the operator of %s, it may act on them before they have their status: add --prerequisite %1$s"
                                    .formatted(resource)));
        }
        return warnings;
    }

    /** Returns the mappings, after they have been tried on everything that they apply to. */
    public Migration tryMappings() {
        Migration migration =
                new Migration(toSpec().namespaces(List.of(), Map.of()).build());
        if (!request.storageClassMapping().isEmpty()
                || !request.registryMapping().isEmpty()) {
            RunContents.forEachObject(run, _ -> true, (path, object) -> migration.apply(path, (ObjectNode) object));
            RunContents.helperImages(run).forEach(migration::mapImage);
        }
        return migration;
    }

    private Stream<WorkloadTree.Member> members() {
        return families.values().stream().flatMap(List::stream);
    }
}
