package io.davit.admin.audit;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Checks for CPU and memory management. */
final class CapacityChecks {

    static final List<Check> CHECKS = List.of(
            new Check(
                    "requests-and-limits",
                    "Requests and limits on every container",
                    CapacityChecks::checkRequestsAndLimits),
            new Check("quotas", "Quotas per namespace", CapacityChecks::checkQuotas),
            new Check("horizontal-autoscaling", "Horizontal autoscaling", CapacityChecks::checkAutoscalers),
            new Check("priorities", "Priorities and preemption", CapacityChecks::checkPriorityClasses),
            new Check(
                    "cluster-autoscaling",
                    "Cluster autoscaling",
                    cluster -> AddOn.NODE_AUTOSCALER.passIfRunning(
                            cluster,
                            new Outcome.Manual(
                                    "No node autoscaler runs in the cluster. How are nodes added when pods no longer fit?",
                                    "kubectl get pods -A --field-selector=status.phase=Pending"))));

    private CapacityChecks() {}

    private static Outcome checkRequestsAndLimits(Cluster cluster) {
        Map<String, List<ClusterObject>> ranges =
                cluster.listAll(AuditedResource.LIMIT_RANGES).collect(Collectors.groupingBy(ClusterObject::namespace));
        return Outcome.of(
                Workload.listAudited(cluster)
                        .flatMap(each -> each.containerFindings(
                                container -> findMissingRequestsAndLimits(
                                        each,
                                        container,
                                        ranges.getOrDefault(each.object().namespace(), List.of())),
                                name -> each.object().kubectlCommand("set resources") + " -c " + name
                                        + " --requests=cpu=CPU,memory=MEMORY --limits=memory=MEMORY")),
                "every container has CPU and memory requests and a memory limit");
    }

    /**
     * Returns the missing requests and limits. A CPU limit is not required, because it throttles a container even on an
     * idle node. A limit also serves as the default request.
     */
    private static List<String> findMissingRequestsAndLimits(
            Workload workload, JsonNode container, List<ClusterObject> ranges) {
        List<JsonNode> defaults = ranges.stream()
                .flatMap(range -> range.elementsAt("/spec/limits"))
                .filter(limit -> limit.path("type").asString("").equals("Container"))
                .toList();
        Predicate<String> set = field -> !container.at("/resources/" + field).isMissingNode()
                || !workload.podSpec().at("/resources/" + field).isMissingNode();
        List<String> missing = new ArrayList<>();
        for (String resource : List.of("cpu", "memory")) {
            if (!set.test("requests/" + resource)
                    && !set.test("limits/" + resource)
                    && defaults.stream()
                            .noneMatch(limit -> limit.path("defaultRequest").has(resource))) {
                missing.add("has no " + resource + " request");
            }
        }
        if (!set.test("limits/memory")
                && defaults.stream().noneMatch(limit -> limit.path("default").has("memory"))) {
            missing.add("has no memory limit");
        }
        return missing;
    }

    private static Outcome checkQuotas(Cluster cluster) {
        Set<String> unlimited = Workload.listAudited(cluster)
                .map(each -> each.object().namespace())
                .collect(Collectors.toCollection(HashSet::new));
        cluster.listAll(AuditedResource.QUOTAS).forEach(quota -> unlimited.remove(quota.namespace()));
        return Outcome.of(
                cluster.listAll(AuditedResource.NAMESPACES)
                        .filter(namespace -> unlimited.contains(namespace.name()))
                        .map(namespace -> namespace.createFinding(
                                "has workloads but no ResourceQuota",
                                "kubectl create quota default -n " + namespace.name()
                                        + " --hard=requests.cpu=CPU,requests.memory=MEMORY")),
                "every namespace with workloads has a ResourceQuota");
    }

    private static Outcome checkAutoscalers(Cluster cluster) {
        List<ClusterObject> autoscalers =
                cluster.listInAuditedNamespaces(AuditedResource.AUTOSCALERS).toList();
        Optional<Workload> firstWorkload = Workload.listReplicated(cluster).findFirst();
        if (autoscalers.isEmpty()) {
            return firstWorkload.isEmpty()
                    ? new Outcome.Passed("there is nothing to scale")
                    : Outcome.failed(
                            "no workload has a HorizontalPodAutoscaler",
                            firstWorkload.get().object().kubectlCommand("autoscale") + " --min=2 --max=MAX");
        }
        return Outcome.of(
                autoscalers.stream()
                        .flatMap(each -> Stream.of("AbleToScale", "ScalingActive")
                                .flatMap(type -> each.findCondition(type, "False").stream())
                                .filter(condition ->
                                        !condition.path("reason").asString("").equals("ScalingDisabled"))
                                .limit(1)
                                .map(condition -> each.createFinding(
                                        "cannot scale: "
                                                + condition.path("message").asString(""),
                                        each.kubectlCommand("describe")))),
                "found " + autoscalers.getFirst().displayName());
    }

    private static Outcome checkPriorityClasses(Cluster cluster) {
        List<Workload> workloads = Workload.listAudited(cluster).toList();
        if (workloads.isEmpty()) {
            return new Outcome.Passed("there are no workloads to prioritize");
        }
        Set<String> classes = cluster.listAll(AuditedResource.PRIORITY_CLASSES)
                .map(ClusterObject::name)
                .collect(Collectors.toSet());
        List<Workload> ranked = workloads.stream()
                .filter(each -> !priorityClassName(each).isEmpty())
                .toList();
        if (ranked.isEmpty()) {
            return Outcome.failed(
                    "no workload sets a PriorityClass, so none takes precedence when nodes are full",
                    "kubectl create priorityclass important --value=1000");
        }
        return Outcome.of(
                ranked.stream()
                        .filter(each -> !classes.contains(priorityClassName(each)))
                        .map(each -> each.object()
                                .createFinding(
                                        "references PriorityClass " + priorityClassName(each)
                                                + ", which does not exist",
                                        "kubectl create priorityclass " + priorityClassName(each) + " --value=1000")),
                ranked.size() + " of " + workloads.size() + " workloads set a PriorityClass");
    }

    private static String priorityClassName(Workload workload) {
        return workload.podSpec().path("priorityClassName").asString("");
    }
}
