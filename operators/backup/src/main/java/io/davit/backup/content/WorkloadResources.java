package io.davit.backup.content;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Set;

/** The built-in resources that run pods. */
public final class WorkloadResources {

    private static final Set<String> SERVERS = Set.of(
            "pods",
            "replicasets.apps",
            "deployments.apps",
            "statefulsets.apps",
            "daemonsets.apps",
            "replicationcontrollers");
    private static final Set<String> JOBS = Set.of("jobs.batch", "cronjobs.batch");
    private static final Set<String> CONTROLLER_VERSIONS = Set.of("v1", "apps/v1", "batch/v1");

    private WorkloadResources() {}

    /** Returns whether its pods are meant to keep running. */
    public static boolean isServer(String resource) {
        return SERVERS.contains(resource);
    }

    public static boolean isWorkload(String resource) {
        return isServer(resource) || JOBS.contains(resource);
    }

    /** Returns whether an owner reference with this API version points to a built-in controller. */
    public static boolean isBuiltInOwner(String apiVersion) {
        return CONTROLLER_VERSIONS.contains(apiVersion);
    }

    /** Returns whether the object is only a part of a workload, such as the ReplicaSet of a Deployment. */
    public static boolean hasBuiltInOwner(JsonNode object) {
        return object.at("/metadata/ownerReferences").findValuesAsText("apiVersion").stream()
                .anyMatch(WorkloadResources::isBuiltInOwner);
    }
}
