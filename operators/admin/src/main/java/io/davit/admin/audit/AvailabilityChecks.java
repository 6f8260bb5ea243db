package io.davit.admin.audit;

import io.davit.model.json.Json;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/** Checks that the cluster survives the loss of a machine or a zone. */
final class AvailabilityChecks {

    private static final int MIN_CONTROL_PLANE_SIZE = 3;
    private static final String ZONE_LABEL = "topology.kubernetes.io/zone";

    static final List<Check> CHECKS = List.of(
            new Check(
                    "control-plane-nodes",
                    "At least 3 control plane nodes",
                    AvailabilityChecks::checkControlPlaneNodes),
            new Check(
                    "etcd-members", "An odd number of etcd members, at least 3", AvailabilityChecks::checkEtcdMembers),
            new Check("worker-zones", "Worker nodes in several zones", AvailabilityChecks::checkWorkerZones),
            new Check("replicas", "Several replicas of important applications", AvailabilityChecks::checkReplicas),
            new Check("anti-affinity", "Replicas are spread across nodes", AvailabilityChecks::checkAntiAffinity));

    private AvailabilityChecks() {}

    private static Outcome checkControlPlaneNodes(Cluster cluster) {
        long nodes = cluster.listAll(AuditedResource.NODES)
                .filter(ControlPlane::isControlPlaneNode)
                .count();
        long servers = nodes >= MIN_CONTROL_PLANE_SIZE ? nodes : Math.max(nodes, ControlPlane.countApiServers(cluster));
        if (servers == 0) {
            return new Outcome.Manual(
                    "The control plane is not visible in any Node or Lease. Does it run on at least 3 machines?",
                    "kubectl cluster-info");
        }
        return servers >= MIN_CONTROL_PLANE_SIZE
                ? new Outcome.Passed("the control plane runs on " + servers + " machines")
                : Outcome.failed(
                        "the control plane runs on only " + servers + (servers == 1 ? " machine" : " machines"),
                        cluster.isDavit() ? "davit member add" : "kubeadm join --control-plane ENDPOINT");
    }

    private static Outcome checkEtcdMembers(Cluster cluster) {
        long members = ControlPlane.componentPods(cluster, "etcd").size();
        if (members == 0) {
            members = cluster.listAll(AuditedResource.NODES)
                    .filter(node -> node.labels().containsKey("node-role.kubernetes.io/etcd"))
                    .count();
        }
        if (members == 0) {
            return new Outcome.Manual(
                    "etcd is not visible in any Pod or Node. Does it have 3, 5 or 7 members?", "etcdctl member list");
        }
        return members >= MIN_CONTROL_PLANE_SIZE && members % 2 == 1
                ? new Outcome.Passed(members + " members")
                : Outcome.failed(
                        "etcd has " + members + (members == 1 ? " member" : " members") + ", of which "
                                + (members - 1) / 2 + " may fail; run 3, 5 or 7",
                        "etcdctl member add NAME --peer-urls=URL");
    }

    private static Outcome checkWorkerZones(Cluster cluster) {
        List<ClusterObject> nodes = cluster.listAll(AuditedResource.NODES).toList();
        List<ClusterObject> workers = nodes.stream().allMatch(ControlPlane::isControlPlaneNode)
                ? nodes
                : nodes.stream()
                        .filter(node -> !ControlPlane.isControlPlaneNode(node))
                        .toList();
        Set<String> zones = workers.stream()
                .map(node -> node.labels().getOrDefault(ZONE_LABEL, ""))
                .filter(zone -> !zone.isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
        if (zones.size() > 1) {
            return new Outcome.Passed("zones " + String.join(", ", zones));
        }
        return Outcome.of(
                workers.stream()
                        .filter(node -> !node.labels().containsKey(ZONE_LABEL))
                        .map(node -> node.createFinding(
                                "has no zone", node.kubectlCommand("label") + " " + ZONE_LABEL + "=ZONE")),
                Outcome.failed(
                        zones.isEmpty()
                                ? "there are no worker nodes"
                                : "all worker nodes are in zone " + String.join("", zones),
                        "kubectl get nodes -L " + ZONE_LABEL));
    }

    private static Outcome checkReplicas(Cluster cluster) {
        return Outcome.of(
                Workload.listReplicated(cluster)
                        .filter(each -> each.replicas() == 1)
                        .map(each -> each.object()
                                .createFinding(
                                        "has 1 replica", each.object().kubectlCommand("scale") + " --replicas=2")),
                "no Deployment or StatefulSet has a single replica");
    }

    private static Outcome checkAntiAffinity(Cluster cluster) {
        return Outcome.of(
                Workload.listReplicated(cluster)
                        .filter(each -> each.replicas() > 1
                                && each.podSpec()
                                        .at("/affinity/podAntiAffinity")
                                        .isEmpty()
                                && each.podSpec()
                                        .path("topologySpreadConstraints")
                                        .isEmpty())
                        .map(each -> each.object()
                                .createFinding(
                                        "has neither podAntiAffinity nor topologySpreadConstraints, so all replicas may share a node",
                                        each.object().kubectlCommand("patch") + " -p "
                                                + ClusterObject.shellQuote(topologySpreadPatch(each)))),
                "every replicated workload has anti-affinity or a topology spread constraint");
    }

    private static String topologySpreadPatch(Workload workload) {
        ObjectNode patch = Json.object();
        patch.withArray("/spec/template/spec/topologySpreadConstraints")
                .addObject()
                .put("maxSkew", 1)
                .put("topologyKey", "kubernetes.io/hostname")
                .put("whenUnsatisfiable", "ScheduleAnyway")
                .set("labelSelector", workload.object().at("/spec/selector"));
        return Json.text(patch);
    }
}
