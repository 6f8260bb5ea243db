package io.davit.backup;

import io.davit.crds.backup.Backup;
import io.davit.crds.backup.Restore;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Creates specs from the fields that most tests vary. */
public final class TestSpecs {

    private TestSpecs() {}

    public static Backup.Spec backupSpec(
            @Nullable String source,
            @Nullable List<Backup.Source> sources,
            @Nullable String schedule,
            @Nullable String timeZone,
            boolean suspend,
            Backup.ConcurrencyPolicy concurrencyPolicy,
            @Nullable Long startingDeadlineSeconds,
            @Nullable Integer retention,
            Backup.@Nullable Gfs gfs,
            @Nullable LocalObjectReference locationRef) {
        return new Backup.Spec(
                source,
                sources,
                schedule,
                timeZone,
                suspend,
                concurrencyPolicy,
                startingDeadlineSeconds,
                retention,
                gfs,
                locationRef,
                null,
                null,
                null,
                null,
                null,
                null,
                null);
    }

    public static Backup.Command command(
            String name,
            @Nullable String namespace,
            @Nullable LabelSelector podSelector,
            @Nullable String container,
            @Nullable String image,
            @Nullable List<EnvVar> env,
            List<String> dump,
            @Nullable List<String> restore) {
        return new Backup.Command(name, namespace, podSelector, container, image, env, dump, restore, null, null, null);
    }

    /** A dump of a database that is not on its pod's PVC. */
    public static Backup.Command commandWithoutPvc(
            String name, String namespace, LabelSelector podSelector, List<String> dump, List<String> restore) {
        return new Backup.Command(
                name, namespace, podSelector, null, null, null, dump, restore, List.of("none"), null, null);
    }

    public static Restore.Spec restoreSpec(
            String backup,
            @Nullable String run,
            @Nullable LocalObjectReference locationRef,
            @Nullable List<String> namespaces,
            @Nullable Map<String, String> namespaceMapping,
            @Nullable LabelSelector selector,
            @Nullable List<String> resources,
            @Nullable List<String> excludedResources,
            Restore.ConflictPolicy conflictPolicy,
            @Nullable Map<String, Restore.ConflictPolicy> conflictPolicies,
            @Nullable List<String> statusOf,
            boolean dryRun) {
        return new Restore.Spec(
                backup,
                run,
                locationRef,
                namespaces,
                namespaceMapping,
                selector,
                resources,
                excludedResources,
                conflictPolicy,
                conflictPolicies,
                statusOf,
                dryRun,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null);
    }
}
