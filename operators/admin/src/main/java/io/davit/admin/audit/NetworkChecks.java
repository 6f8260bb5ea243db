package io.davit.admin.audit;

import io.davit.model.name.Cidr;
import io.davit.model.name.Ip;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Checks for networking. */
final class NetworkChecks {

    static final List<Check> CHECKS = List.of(
            new Check("cni", "A CNI plugin suited to the cluster size", NetworkChecks::checkCni),
            new Check("address-ranges", "Adequate pod and Service CIDRs", NetworkChecks::checkCidrRanges),
            new Check("ingress", "An ingress controller with certificates", NetworkChecks::checkIngresses),
            new Check(
                    "external-dns",
                    "External DNS",
                    cluster -> AddOn.EXTERNAL_DNS.passIfRunning(
                            cluster,
                            new Outcome.Manual(
                                    "external-dns is not running. How are DNS records updated when an address changes?",
                                    "kubectl get ingresses,services -A"))),
            new Check(
                    "service-mesh",
                    "A service mesh was considered",
                    cluster -> AddOn.SERVICE_MESH.passIfRunning(
                            cluster,
                            new Outcome.Manual(
                                    "No service mesh is running. Do services need mutual TLS, retries or traffic splitting?",
                                    "kubectl get services -A"))));

    private NetworkChecks() {}

    private static Outcome checkCni(Cluster cluster) {
        List<ClusterObject> nodes = cluster.listAll(AuditedResource.NODES).toList();
        String plugin = AddOn.CNI
                .findWorkload(cluster)
                .map(object -> " (" + object.displayName() + ")")
                .orElse("");
        return Outcome.of(
                nodes.stream()
                        .flatMap(node -> node
                                .findCondition("NetworkUnavailable", "True")
                                .or(() -> node.findCondition("Ready", "False")
                                        .filter(ready -> ready.path("message")
                                                .asString("")
                                                .contains("NetworkPluginNotReady")))
                                .map(condition -> node.createFinding(
                                        "has no pod network: "
                                                + condition.path("message").asString(""),
                                        node.kubectlCommand("describe")))
                                .stream()),
                new Outcome.Manual(
                        "Does the CNI plugin" + plugin
                                + " enforce network policies, and suit the number of nodes that you plan?",
                        "kubectl get daemonsets -A"));
    }

    private static Outcome checkCidrRanges(Cluster cluster) {
        List<ClusterObject> nodes = cluster.listAll(AuditedResource.NODES).toList();
        List<Cidr> services = Stream.concat(
                        cluster.listAll(AuditedResource.SERVICE_CIDRS)
                                .flatMap(each -> each.elementsAt("/spec/cidrs"))
                                .map(each -> each.asString("")),
                        ControlPlane.componentPods(cluster, "kube-apiserver").stream()
                                .flatMap(pod -> ControlPlane.flagValue(pod, "--service-cluster-ip-range").stream())
                                .flatMap(flag -> Stream.of(flag.split(","))))
                .flatMap(text -> Stream.ofNullable(Cidr.lenient(text)))
                .distinct()
                .toList();
        Map<Cidr, ClusterObject> pods = new LinkedHashMap<>();
        List<Finding> findings = new ArrayList<>();
        for (ClusterObject node : nodes) {
            List<String> problems = new ArrayList<>();
            node.elementsAt("/spec/podCIDRs")
                    .flatMap(text -> Stream.ofNullable(Cidr.lenient(text.asString(""))))
                    .forEach(range -> {
                        services.stream()
                                .filter(other -> cidrsOverlap(range, other))
                                .forEach(other ->
                                        problems.add("its pod CIDR " + range + " overlaps the Service CIDR " + other));
                        pods.entrySet().stream()
                                .filter(other -> cidrsOverlap(range, other.getKey()))
                                .limit(1)
                                .forEach(other -> problems.add("its pod CIDR " + range + " overlaps that of "
                                        + other.getValue().displayName()));
                        long capacity = node.at("/status/capacity/pods").asLong(0);
                        if (range.isV4() && (1L << (Integer.SIZE - range.length())) - 2 < capacity) {
                            problems.add("its pod CIDR " + range + " is too small for " + capacity + " pods");
                        }
                        pods.put(range, node);
                    });
            node.elementsAt("/status/addresses")
                    .flatMap(address ->
                            Stream.ofNullable(Ip.lenient(address.path("address").asString(""))))
                    .forEach(address -> services.stream()
                            .filter(range -> range.contains(address))
                            .forEach(range ->
                                    problems.add("its address " + address + " is in the Service CIDR " + range)));
            problems.forEach(problem -> findings.add(node.createFinding(problem, node.kubectlCommand("describe"))));
        }
        return Outcome.of(
                findings.stream(),
                pods.isEmpty() || services.isEmpty()
                        ? new Outcome.Manual(
                                "The pod and Service CIDRs are not both visible. Are they large enough, and disjoint from each other and your networks?",
                                "kubectl get servicecidrs")
                        : new Outcome.Passed(
                                "pod CIDRs are large enough, and overlap neither each other nor the Service CIDR"));
    }

    private static boolean cidrsOverlap(Cidr one, Cidr other) {
        return one.contains(other.address()) || other.contains(one.address());
    }

    private static Outcome checkIngresses(Cluster cluster) {
        List<ClusterObject> ingresses =
                cluster.listInAuditedNamespaces(AuditedResource.INGRESSES).toList();
        if (ingresses.isEmpty()) {
            return new Outcome.Manual("There is no Ingress. Does external traffic use TLS?", "kubectl get services -A");
        }
        List<ClusterObject> classes =
                cluster.listAll(AuditedResource.INGRESS_CLASSES).toList();
        return Outcome.of(
                ingresses.stream()
                        .flatMap(ingress -> Stream.concat(
                                missingControllerFindings(ingress, classes), missingTlsFindings(ingress))),
                "every Ingress has a controller, and TLS for its hosts");
    }

    private static Stream<Finding> missingControllerFindings(ClusterObject ingress, List<ClusterObject> classes) {
        String desired = ingress.textAt("/spec/ingressClassName");
        boolean served = !ingress.at("/status/loadBalancer/ingress").isEmpty()
                || classes.stream()
                        .anyMatch(each -> desired.isEmpty()
                                ? each.textAt("/metadata/annotations/ingressclass.kubernetes.io~1is-default-class")
                                        .equals("true")
                                : each.name().equals(desired));
        return served
                ? Stream.empty()
                : Stream.of(ingress.createFinding(
                        "has no existing IngressClass and no address", "kubectl get ingressclasses"));
    }

    private static Stream<Finding> missingTlsFindings(ClusterObject ingress) {
        List<JsonNode> tls = ingress.elementsAt("/spec/tls").toList();
        String command =
                "kubectl create secret tls " + ingress.name() + "-tls --cert=CERT --key=KEY" + ingress.namespaceFlag();
        if (tls.isEmpty()) {
            return Stream.of(ingress.createFinding("has no spec.tls", command));
        }
        return ingress.elementsAt("/spec/rules")
                .map(rule -> rule.path("host").asString(""))
                .filter(host -> !host.isEmpty())
                .distinct()
                .filter(host -> tls.stream()
                        .noneMatch(each -> each.path("hosts").isEmpty()
                                || ClusterObject.containsAny(
                                        each.path("hosts"), host, "*." + host.substring(host.indexOf('.') + 1))))
                .map(host -> ingress.createFinding("has no certificate for " + host + " in spec.tls", command));
    }
}
