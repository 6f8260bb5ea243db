package io.davit.admin.audit;

import io.davit.model.selector.LabelSelector;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** A workload resource with its pod template, or a standalone pod. */
record Workload(ClusterObject object, JsonNode template) {

    private static final Set<String> WORKLOAD_OWNER_KINDS =
            Set.of("Deployment", "ReplicaSet", "StatefulSet", "DaemonSet", "Job", "CronJob");

    /** Returns the workloads in all namespaces, excluding finished pods and Jobs. */
    static Stream<Workload> listAll(Cluster cluster) {
        return list(
                cluster,
                AuditedResource.DEPLOYMENTS,
                AuditedResource.STATEFUL_SETS,
                AuditedResource.DAEMON_SETS,
                AuditedResource.CRON_JOBS,
                AuditedResource.REPLICA_SETS,
                AuditedResource.JOBS,
                AuditedResource.PODS);
    }

    static Stream<Workload> listAudited(Cluster cluster) {
        return listAll(cluster).filter(each -> cluster.isNamespaceAudited(each.object.namespace()));
    }

    /** Returns the audited Deployments and StatefulSets that are not scaled to zero. */
    static Stream<Workload> listReplicated(Cluster cluster) {
        return list(cluster, AuditedResource.DEPLOYMENTS, AuditedResource.STATEFUL_SETS)
                .filter(each -> cluster.isNamespaceAudited(each.object.namespace()) && each.replicas() > 0);
    }

    static Stream<Workload> list(Cluster cluster, AuditedResource... resources) {
        return Stream.of(resources)
                .flatMap(cluster::listAll)
                .filter(each -> !isOwnedByWorkload(each) && !isFinished(each))
                .map(each -> new Workload(
                        each,
                        switch (each.resource()) {
                            case PODS -> each.json();
                            case CRON_JOBS -> each.at("/spec/jobTemplate/spec/template");
                            default -> each.at("/spec/template");
                        }));
    }

    /** Returns whether the object was created from another workload's template. */
    static boolean isOwnedByWorkload(ClusterObject clusterObject) {
        return clusterObject
                .elementsAt("/metadata/ownerReferences")
                .anyMatch(owner -> owner.path("controller").asBoolean(false)
                        && Set.of("apps/v1", "batch/v1")
                                .contains(owner.path("apiVersion").asString(""))
                        && WORKLOAD_OWNER_KINDS.contains(owner.path("kind").asString("")));
    }

    private static boolean isFinished(ClusterObject clusterObject) {
        return switch (clusterObject.resource()) {
            case PODS -> Set.of("Succeeded", "Failed").contains(clusterObject.textAt("/status/phase"));
            case JOBS ->
                clusterObject.findCondition("Complete", "True").isPresent()
                        || clusterObject.findCondition("Failed", "True").isPresent();
            case REPLICA_SETS -> clusterObject.at("/spec/replicas").asInt(1) == 0;
            default -> false;
        };
    }

    int replicas() {
        return object.at("/spec/replicas").asInt(1);
    }

    JsonNode podSpec() {
        return template.path("spec");
    }

    /** Returns all containers, including init containers. */
    Stream<JsonNode> containers() {
        return Stream.concat(
                podSpec().path("initContainers").valueStream(),
                podSpec().path("containers").valueStream());
    }

    /** Returns whether the label selector at {@code pointer} in another object selects this workload's pods. */
    boolean isSelectedBy(ClusterObject other, String pointer) {
        return other.namespace().equals(object.namespace())
                && other.at(pointer).isObject()
                && LabelSelector.of(other.at(pointer))
                        .matches(ClusterObject.toStringMap(template.at("/metadata/labels")));
    }

    /** Returns a finding for each container for which {@code errors} reports problems. */
    Stream<Finding> containerFindings(Function<JsonNode, List<String>> errors, Function<String, String> command) {
        return containers().flatMap(container -> {
            String name = container.path("name").asString("");
            List<String> messages = errors.apply(container);
            return messages.isEmpty()
                    ? Stream.empty()
                    : Stream.of(object.createFinding(
                            "container " + name + " " + String.join(", ", messages), command.apply(name)));
        });
    }
}
