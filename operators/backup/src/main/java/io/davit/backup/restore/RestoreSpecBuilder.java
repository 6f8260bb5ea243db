package io.davit.backup.restore;

import io.davit.backup.content.DataPath;
import io.davit.crds.backup.Drill;
import io.davit.crds.backup.Restore;
import io.davit.crds.backup.Restore.ConflictPolicy;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Builds the specs of the Restores that drills and recoveries consist of.  */
public final class RestoreSpecBuilder {

    private final String backup;
    private final List<String> excludedResources = new ArrayList<>();
    private final Map<String, ConflictPolicy> conflictPolicies = new TreeMap<>();
    private @Nullable String run;
    private @Nullable LocalObjectReference location;
    private @Nullable List<String> namespaces;
    private @Nullable Map<String, String> namespaceMapping;
    private @Nullable Map<String, String> storageClassMapping;
    private @Nullable Map<String, String> imageRegistryMapping;
    private @Nullable List<String> objects;
    private @Nullable List<String> statusOf;
    private @Nullable List<String> reusedPvs;
    private Restore.@Nullable Stages stages;
    private List<String> prerequisites = List.of();
    private List<String> coveredVolumes = List.of();
    private @Nullable Drill drill;
    private @Nullable Integer deadlineSeconds;
    private boolean dryRun;

    public RestoreSpecBuilder(String backup) {
        this.backup = backup;
    }

    public RestoreSpecBuilder run(String name) {
        run = name;
        return this;
    }

    public RestoreSpecBuilder location(@Nullable LocalObjectReference reference) {
        location = reference;
        return this;
    }

    public RestoreSpecBuilder namespaces(List<String> names, Map<String, String> mapping) {
        namespaces = names;
        namespaceMapping = mapping;
        return this;
    }

    public RestoreSpecBuilder storageClassMapping(@Nullable Map<String, String> mapping) {
        storageClassMapping = mapping;
        return this;
    }

    public RestoreSpecBuilder imageRegistryMapping(@Nullable Map<String, String> mapping) {
        imageRegistryMapping = mapping;
        return this;
    }

    public RestoreSpecBuilder statusOf(List<String> resources) {
        statusOf = resources;
        return this;
    }

    public RestoreSpecBuilder reusePersistentVolumes(List<String> names) {
        reusedPvs = names;
        return this;
    }

    /**
     * Restores in stages, and no dump while its clients run.
     *
     * @param stopAfter null for all stages
     */
    public RestoreSpecBuilder stages(Restore.@Nullable Stage stopAfter, Collection<DataPath> deferred) {
        stages = new Restore.Stages(
                stopAfter, deferred.stream().map(DataPath::toString).toList(), true, null, null);
        return this;
    }

    public RestoreSpecBuilder prerequisites(List<String> names) {
        prerequisites = names;
        return this;
    }

    public RestoreSpecBuilder coveredVolumes(List<String> names) {
        coveredVolumes = names;
        return this;
    }

    /** Restores only these Secrets, over those of the cluster. */
    public RestoreSpecBuilder overwriteSecrets(List<String> secrets) {
        objects = secrets;
        conflictPolicies.put("secrets", ConflictPolicy.Update);
        return this;
    }

    /** Restores only this data, which must not be empty. */
    public RestoreSpecBuilder only(Collection<DataPath> data) {
        objects = data.stream().map(DataPath::toString).toList();
        return this;
    }

    /** @param resources the names of resources, or data paths */
    public RestoreSpecBuilder exclude(@Nullable Collection<?> resources) {
        if (resources != null) {
            resources.forEach(each -> excludedResources.add(each.toString()));
        }
        return this;
    }

    public RestoreSpecBuilder onConflict(Collection<DataPath> data, ConflictPolicy policy) {
        data.forEach(path -> conflictPolicies.put(path.toString(), policy));
        return this;
    }

    public RestoreSpecBuilder dryRun() {
        dryRun = true;
        return this;
    }

    public RestoreSpecBuilder drill(Drill settings, int seconds) {
        drill = settings;
        deadlineSeconds = seconds;
        return dryRun();
    }

    public Restore.Spec build() {
        return new Restore.Spec(
                backup,
                run,
                location,
                namespaces,
                namespaceMapping,
                null,
                null,
                excludedResources,
                ConflictPolicy.Skip,
                conflictPolicies,
                statusOf,
                dryRun,
                objects,
                storageClassMapping,
                imageRegistryMapping,
                null,
                null,
                deadlineSeconds,
                drill,
                buildStages(),
                reusedPvs);
    }

    private Restore.@Nullable Stages buildStages() {
        Restore.Stages base = Objects.requireNonNullElse(stages, new Restore.Stages(null, null, false, null, null));
        return prerequisites.isEmpty() && coveredVolumes.isEmpty()
                ? stages
                : new Restore.Stages(
                        base.stopAfter(),
                        base.deferredData(),
                        base.requireStoppedClients(),
                        prerequisites.isEmpty() ? null : prerequisites,
                        coveredVolumes.isEmpty() ? null : coveredVolumes);
    }
}
