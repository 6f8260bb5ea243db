package io.davit.backup.restore;

import io.davit.backup.content.DataPath;
import io.davit.backup.content.NearestName;
import io.davit.backup.content.ObjectPath;
import io.davit.backup.content.Prerequisites;
import io.davit.backup.content.ResourceFilter;
import io.davit.backup.content.VolumeCoverage;
import io.davit.crds.backup.Restore;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.run.RunReader;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The names by which the filters and policies of a Restore can refer to the contents of a run. */
public final class RunNames {

    private final Set<String> namespaces = new HashSet<>();
    private final Set<String> resources = new HashSet<>();
    private final Set<String> objects = new HashSet<>();
    private final Set<String> data = new HashSet<>();
    private final Set<String> pvs = new HashSet<>(Set.of("*"));
    private final ClusterObjectClient cluster;

    /** A name that matches nothing, which is usually misspelled. */
    public record Mismatch(Advice.Setting setting, String name, String message) {
        public String describe(Advice advice) {
            return advice.nameOf(setting) + ": " + message;
        }
    }

    private RunNames(ClusterObjectClient cluster) {
        this.cluster = cluster;
    }

    public static RunNames of(RunReader run, Databases databases, ClusterClient api) {
        return of(run, databases, new ClusterObjectClient(api, true));
    }

    static RunNames of(RunReader run, Databases databases, ClusterObjectClient cluster) {
        RunNames names = new RunNames(cluster);
        try (var entries = run.entries()) {
            entries.forEach(entry -> ObjectPath.parse(entry.path()).ifPresent(names::add));
        }
        List<DataPath> stored = DataPath.listAll(run);
        // Excluding such a volume would not keep the dump from overwriting it. It only resolves an overlap.
        databases.all().stream()
                .filter(Database::isRestorable)
                .filter(database -> database.coveredVolumes().stream().noneMatch(stored::contains))
                .flatMap(database -> database.coveredVolumes().stream())
                .forEach(volume -> names.data.remove(volume.toString()));
        stored.forEach(names::add);
        VolumeCoverage.missingVolumes(run.run()).keySet().forEach(names::add);
        return names;
    }

    private void add(ObjectPath object) {
        objects.add(object.toString());
        resources.add(object.resource());
        if (!RestoreFilter.namespaceOf(object).isEmpty()) {
            namespaces.add(RestoreFilter.namespaceOf(object));
        }
        if (object.resource().equals(VolumeBinding.PVCS_RESOURCE)) {
            add(DataPath.volumeOf(object));
        } else if (object.resource().equals(VolumeBinding.PVS_RESOURCE)) {
            pvs.add(object.name());
        }
    }

    private void add(DataPath path) {
        data.add(path.toString());
        resources.add(path.kind());
        namespaces.add(path.namespace());
    }

    /** Returns the objects and data of the run that a name selects, sorted. */
    public List<String> matches(String name) {
        return Stream.concat(objects.stream(), data.stream())
                .filter(each -> each.equals(name) || ResourceFilter.matches(name, each.substring(0, each.indexOf('/'))))
                .sorted()
                .toList();
    }

    /** A resource that the cluster serves is spelled correctly, even if the run has no such objects. */
    public List<Mismatch> findMismatches(Restore.Spec spec) {
        RestoreFilter filter = RestoreFilter.of(spec);
        Check check = new Check(filter.namespaces());
        check.add(Advice.Setting.NAMESPACES, filter.namespaces(), List.of(namespaces), _ -> false);
        check.add(
                Advice.Setting.NAMESPACE_MAPPING, filter.namespaceMapping().keySet(), List.of(namespaces), _ -> false);
        check.add(
                Advice.Setting.RESOURCES,
                filter.resourceFilter().included(),
                List.of(resources),
                this::isResourcePattern);
        check.add(Advice.Setting.OBJECTS, filter.objects(), List.of(objects, data), _ -> false);
        check.add(
                Advice.Setting.EXCLUDED,
                filter.resourceFilter().excluded(),
                List.of(resources, objects, data),
                this::isResourcePattern);
        check.add(
                Advice.Setting.CONFLICT_POLICIES,
                filter.conflictPolicies().keySet(),
                List.of(resources, data),
                this::isResource);
        check.add(Advice.Setting.STATUS_OF, filter.statusResources(), List.of(resources), this::isResource);
        check.add(Advice.Setting.REUSED_PVS, filter.reusedPvs(), List.of(pvs), _ -> false);
        check.add(
                Advice.Setting.DEFERRED_DATA,
                filter.deferredData().stream().map(DataPath::toString).toList(),
                List.of(data),
                name -> objects.contains(name.replaceFirst("^volumes/", "persistentvolumeclaims/")));
        check.mismatches.addAll(findMissingPrerequisites(filter.prerequisites(), filter.namespaces()));
        return check.mismatches;
    }

    /**
     * Returns those that neither the run nor the cluster has.
     *
     * @param visibleNamespaces those that the user may look into; empty for all
     */
    public List<Mismatch> findMissingPrerequisites(Collection<String> names, Set<String> visibleNamespaces) {
        Check check = new Check(visibleNamespaces);
        check.add(
                Advice.Setting.PREREQUISITES,
                names,
                List.of(resources, objects, Set.of(Prerequisites.NONE)),
                name -> !check.isVisible(name)
                        || (name.startsWith("namespaces/")
                                && namespaces.contains(name.substring(name.indexOf('/') + 1)))
                        || cluster.exists(name));
        return check.mismatches;
    }

    public boolean existsInCluster(String object) {
        return cluster.exists(object);
    }

    /** A new cluster may not have the backup operator's CRDs yet. */
    private boolean isResource(String name) {
        return cluster.isServed(name)
                || Set.of(DataPath.VOLUMES_KIND, DataPath.COMMANDS_KIND, "backups.davit.io", "backuplocations.davit.io")
                        .contains(name);
    }

    private boolean isResourcePattern(String name) {
        return isResource(name)
                || Stream.concat(resources.stream(), cluster.servedResources().stream())
                        .anyMatch(resource -> ResourceFilter.matches(name, resource));
    }

    /** Collects mismatches. It suggests no object of a namespace that the Restore does not list. */
    private final class Check {

        private final Set<String> visibleNamespaces;
        private final List<Mismatch> mismatches = new ArrayList<>();

        Check(Set<String> visibleNamespaces) {
            this.visibleNamespaces = visibleNamespaces;
        }

        void add(
                Advice.Setting setting,
                Collection<String> given,
                List<Set<String>> known,
                Predicate<String> alsoValid) {
            given.stream()
                    .sorted()
                    .filter(name -> known.stream().noneMatch(each -> each.contains(name)) && !alsoValid.test(name))
                    .forEach(name -> mismatches.add(new Mismatch(setting, name, describe(setting, name, known))));
        }

        private String describe(Advice.Setting setting, String name, List<Set<String>> known) {
            if (setting == Advice.Setting.CONFLICT_POLICIES && objects.contains(name)) {
                return name
                        + " matches nothing, because a key is a resource, a volume or a dump; name single objects in objects or excludedResources";
            }
            return NearestName.describeMismatch(
                    name,
                    known.stream()
                            .flatMap(Set::stream)
                            .filter(each -> !each.equals("*") && isVisible(each))
                            .toList());
        }

        boolean isVisible(String name) {
            String[] parts = name.split("/", -1);
            return visibleNamespaces.isEmpty() || parts.length == 1 || visibleNamespaces.contains(parts[1]);
        }
    }
}
