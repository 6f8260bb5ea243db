package io.davit.admin.audit;

import io.davit.model.image.ImageReference;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Applies the {@link SkewPolicy} to each component. A component whose version is not visible becomes a manual check.
 */
final class VersionChecks {

    private static final String GET_NODES_COMMAND = "kubectl get nodes -o wide";
    private static final Set<String> CONTAINER_RUNTIME_NAMES = Set.of("containerd", "cri-o", "docker");

    static final List<Check> CHECKS = List.of(
            new Check(
                    "version-control-plane",
                    "Control plane components run the same version",
                    VersionChecks::checkControlPlane),
            new Check("version-kubelet", "Kubelets are compatible with the API server", VersionChecks::checkKubelets),
            new Check(
                    "version-kube-proxy",
                    "kube-proxy is compatible with the API server and kubelets",
                    VersionChecks::checkKubeProxies),
            new Check("version-etcd", "etcd is compatible with the Kubernetes version", VersionChecks::checkEtcd),
            new Check(
                    "version-container-runtime",
                    "Container runtimes are compatible with their kubelets",
                    VersionChecks::checkRuntimes),
            new Check(
                    "version-kubectl",
                    "kubectl is compatible with the API server",
                    cluster -> new Outcome.Manual(
                            "Is every kubectl within one minor version of "
                                    + cluster.version().minorRelease() + "?",
                            "kubectl version")));

    private VersionChecks() {}

    private static Outcome checkControlPlane(Cluster cluster) {
        List<ClusterObject> servers = ControlPlane.componentPods(cluster, "kube-apiserver");
        List<ClusterObject> pods = Stream.of("kube-apiserver", "kube-controller-manager", "kube-scheduler")
                .flatMap(component -> ControlPlane.componentPods(cluster, component).stream())
                .toList();
        List<ComponentVersion> versions = apiServerVersions(cluster);
        return checkVersions(
                pods,
                VersionChecks::imageVersion,
                (pod, version) -> SkewPolicy.checkControlPlane(
                        version, versions.getFirst(), versions.getLast(), servers.contains(pod)),
                "kubeadm upgrade node",
                new Outcome.Manual(
                        "Do all API servers, controller managers and schedulers run "
                                + cluster.version().minorRelease() + "?",
                        "kubectl version"));
    }

    private static Outcome checkKubelets(Cluster cluster) {
        List<ComponentVersion> servers = apiServerVersions(cluster);
        return checkVersions(
                cluster.listAll(AuditedResource.NODES).toList(),
                VersionChecks::kubeletVersion,
                (_, version) -> SkewPolicy.checkNodeComponent(version, servers.getFirst(), servers.getLast())
                        .map(problem -> "kubelet " + problem),
                "kubeadm upgrade node",
                new Outcome.Manual(
                        "Not every kubelet reports a version. Is each at most 3 minor versions older than the API server?",
                        GET_NODES_COMMAND));
    }

    private static Outcome checkKubeProxies(Cluster cluster) {
        List<ComponentVersion> servers = apiServerVersions(cluster);
        Map<String, ComponentVersion> kubelets = new HashMap<>();
        cluster.listAll(AuditedResource.NODES)
                .forEach(node -> kubeletVersion(node).ifPresent(version -> kubelets.put(node.name(), version)));
        return checkVersions(
                ControlPlane.componentPods(cluster, "kube-proxy"),
                VersionChecks::imageVersion,
                (pod, version) -> SkewPolicy.checkNodeComponent(version, servers.getFirst(), servers.getLast())
                        .or(() -> Optional.ofNullable(kubelets.get(pod.textAt("/spec/nodeName")))
                                .flatMap(kubelet -> SkewPolicy.checkProxyAndKubelet(version, kubelet))),
                "kubectl set image daemonset/kube-proxy -n kube-system kube-proxy=IMAGE:v" + servers.getFirst(),
                new Outcome.Manual(
                        "If kube-proxy runs, is it at most 3 minor versions older than the API server?",
                        "kube-proxy --version"));
    }

    private static Outcome checkEtcd(Cluster cluster) {
        ComponentVersion newest = apiServerVersions(cluster).getLast();
        return checkVersions(
                ControlPlane.componentPods(cluster, "etcd"),
                VersionChecks::imageVersion,
                (_, version) -> SkewPolicy.checkEtcd(version, newest),
                "kubeadm upgrade plan",
                new Outcome.Manual(
                        "The etcd version is not visible in the cluster. Is it compatible with Kubernetes "
                                + newest.minorRelease() + "?",
                        "etcdctl endpoint status --cluster -w table"));
    }

    private static Outcome checkRuntimes(Cluster cluster) {
        Function<ClusterObject, String[]> runtime =
                node -> node.textAt("/status/nodeInfo/containerRuntimeVersion").split("://", 2);
        return checkVersions(
                cluster.listAll(AuditedResource.NODES).toList(),
                node -> Optional.of(runtime.apply(node))
                        .filter(parts -> parts.length == 2 && CONTAINER_RUNTIME_NAMES.contains(parts[0]))
                        .flatMap(parts -> ComponentVersion.parse(parts[1])),
                (node, version) -> SkewPolicy.checkRuntime(
                        runtime.apply(node)[0], version, kubeletVersion(node).orElse(cluster.version())),
                GET_NODES_COMMAND,
                new Outcome.Manual(
                        "Not every node reports containerd or CRI-O. Does each runtime support its kubelet's version?",
                        GET_NODES_COMMAND));
    }

    private static Outcome checkVersions(
            List<ClusterObject> components,
            Function<ClusterObject, Optional<ComponentVersion>> version,
            BiFunction<ClusterObject, ComponentVersion, Optional<String>> rule,
            String command,
            Outcome.Manual manualFallback) {
        boolean allVersionsReported = !components.isEmpty()
                && components.stream().allMatch(each -> version.apply(each).isPresent());
        String found = components.stream()
                .flatMap(each -> version.apply(each).stream())
                .sorted()
                .distinct()
                .map(ComponentVersion::toString)
                .collect(Collectors.joining(", "));
        return Outcome.of(
                components.stream()
                        .flatMap(each -> version
                                .apply(each)
                                .flatMap(componentVersion -> rule.apply(each, componentVersion))
                                .map(problem -> each.createFinding(problem, command))
                                .stream()),
                allVersionsReported ? new Outcome.Passed(found) : manualFallback);
    }

    /** Returns the API server versions, oldest first. */
    private static List<ComponentVersion> apiServerVersions(Cluster cluster) {
        return Stream.concat(
                        Stream.of(cluster.version()),
                        ControlPlane.componentPods(cluster, "kube-apiserver").stream()
                                .flatMap(pod -> imageVersion(pod).stream()))
                .sorted()
                .toList();
    }

    private static Optional<ComponentVersion> imageVersion(ClusterObject pod) {
        return ComponentVersion.parse(
                ImageReference.of(pod.at("/spec/containers/0/image").asString(""))
                        .tag());
    }

    private static Optional<ComponentVersion> kubeletVersion(ClusterObject node) {
        return ComponentVersion.parse(node.textAt("/status/nodeInfo/kubeletVersion"));
    }
}
