package io.davit.admin.audit;

import io.davit.model.selector.LabelSelector;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Checks for upgrades and maintenance. */
final class UpgradeChecks {

    static final List<Check> CHECKS = List.of(
            Check.manual(
                    "upgrade-plan",
                    "An upgrade plan",
                    "Is there a plan to upgrade one minor version at a time, control plane first?",
                    "kubeadm upgrade plan"),
            Check.manual(
                    "upgrade-trial",
                    "Upgrades are rehearsed in a test environment",
                    "Is each upgrade rehearsed on a test cluster, and are deprecated APIs still in use?",
                    "kubectl get --raw /metrics | grep apiserver_requested_deprecated_apis"),
            new Check("node-maintenance", "A maintenance policy for nodes", UpgradeChecks::checkDisruptionBudgets),
            new Check("rollback", "Rollback is documented", UpgradeChecks::checkRollback),
            new Check(
                    "declarative-management",
                    "Declarative management (Cluster API) was considered",
                    cluster -> AddOn.CLUSTER_API.passIfRunning(
                            cluster,
                            new Outcome.Manual(
                                    "Can the cluster be recreated from a declarative definition, such as with Cluster API?",
                                    "clusterctl describe cluster NAME"))));

    private UpgradeChecks() {}

    private static Outcome checkDisruptionBudgets(Cluster cluster) {
        List<ClusterObject> budgets =
                cluster.listAll(AuditedResource.DISRUPTION_BUDGETS).toList();
        List<Workload> workloads = Workload.listReplicated(cluster).toList();
        Stream<Finding> unguarded = workloads.stream()
                .filter(each -> each.replicas() > 1
                        && budgets.stream().noneMatch(budget -> each.isSelectedBy(budget, "/spec/selector")))
                .map(each -> each.object()
                        .createFinding(
                                "has no PodDisruptionBudget, so a drain may evict all replicas at once",
                                "kubectl create poddisruptionbudget "
                                        + each.object().name() + each.object().namespaceFlag()
                                        + " --max-unavailable=1 --selector="
                                        + ClusterObject.shellQuote(
                                                LabelSelector.of(each.object().at("/spec/selector"))
                                                        .toString())));
        Stream<Finding> blocking = budgets.stream()
                .filter(budget -> allowsNoDisruption(
                        budget,
                        workloads.stream()
                                .filter(each -> each.isSelectedBy(budget, "/spec/selector"))
                                .mapToInt(Workload::replicas)
                                .sum()))
                .map(budget -> budget.createFinding(
                        "never allows an eviction, so a drain blocks forever", budget.kubectlCommand("edit")));
        return Outcome.of(
                Stream.concat(unguarded, blocking),
                "every replicated workload has a PodDisruptionBudget, and none blocks a drain");
    }

    private static boolean allowsNoDisruption(ClusterObject budget, int replicas) {
        JsonNode min = budget.at("/spec/minAvailable");
        String text = min.asString("");
        // A percentage is rounded up.
        long required = text.endsWith("%")
                ? Math.ceilDiv(Long.parseLong(text.substring(0, text.length() - 1)) * replicas, 100)
                : min.asLong(0);
        return replicas > 0
                && (required >= replicas || Set.of("0", "0%").contains(budget.textAt("/spec/maxUnavailable")));
    }

    private static Outcome checkRollback(Cluster cluster) {
        return Outcome.of(
                Workload.listReplicated(cluster)
                        .map(Workload::object)
                        .filter(each -> each.at("/spec/revisionHistoryLimit").asInt(1) == 0)
                        .map(each -> each.createFinding(
                                "keeps no revision history, so kubectl rollout undo cannot work",
                                each.kubectlCommand("patch") + " -p '{\"spec\":{\"revisionHistoryLimit\":10}}'")),
                new Outcome.Manual(
                        "Is the rollback procedure documented for the cluster and for each application?",
                        "helm history RELEASE"));
    }
}
