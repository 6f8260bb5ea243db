package io.davit.backup.restore;

import io.davit.backup.content.DataPath;
import io.davit.crds.backup.Restore;
import org.jspecify.annotations.Nullable;

/** The stages of a restore, in their order. No workload starts before the data that it may need is back. */
enum RestoreStage {
    /** CRDs and namespaces. */
    DEFINITIONS,
    /** All built-in objects that run no pods and reject no requests. */
    CONFIGURATION,
    VOLUMES,
    /** The pods that dumps are restored into, with their controllers. */
    DATABASES,
    /** What the databases need in order to start, such as their operators. */
    PREREQUISITES,
    DUMPS,
    /** The dumps of databases whose prerequisites the user has not named, so that other workloads may have to start first. */
    LATE_DUMPS,
    /** The other workloads, Jobs and custom resources. */
    WORKLOADS,
    /** Quotas, APIServices and admission policies. */
    POLICIES,
    WEBHOOKS;

    /** Returns the last stage of a Restore. */
    static RestoreStage last(Restore.@Nullable Stage stopAfter) {
        return switch (stopAfter) {
            case Volumes -> VOLUMES;
            case Databases -> PREREQUISITES;
            case Workloads -> WORKLOADS;
            case null -> WEBHOOKS;
        };
    }

    static RestoreStage of(DataPath data, Databases databases) {
        if (data.isVolume()) {
            return VOLUMES;
        }
        return databases.find(data).filter(Database::lacksPrerequisites).isPresent() ? LATE_DUMPS : DUMPS;
    }
}
