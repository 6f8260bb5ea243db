package io.davit.admin.audit;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds control plane components. kubeadm and similar tools run them as pods in {@code kube-system}; managed providers
 * hide them.
 */
final class ControlPlane {

    private ControlPlane() {}

    static boolean isControlPlaneNode(ClusterObject node) {
        return node.labels().containsKey("node-role.kubernetes.io/control-plane")
                || node.labels().containsKey("node-role.kubernetes.io/master");
    }

    /** The pods of a component, such as {@code kube-apiserver} or {@code etcd}. */
    static List<ClusterObject> componentPods(Cluster cluster, String component) {
        return cluster.listAll(AuditedResource.PODS)
                .filter(pod -> pod.namespace().equals("kube-system"))
                .filter(pod -> component.equals(pod.labels().get("component"))
                        || component.equals(pod.labels().get("k8s-app")))
                .toList();
    }

    /**
     * Returns the value of a flag of the pod's first container, given as {@code --flag=value} or {@code --flag value}.
     */
    static Optional<String> flagValue(ClusterObject pod, String flag) {
        List<String> words = Stream.concat(
                        pod.elementsAt("/spec/containers/0/command"), pod.elementsAt("/spec/containers/0/args"))
                .map(word -> word.asString(""))
                .toList();
        int flagIndex = words.indexOf(flag);
        if (flagIndex >= 0 && flagIndex + 1 < words.size()) {
            return Optional.of(words.get(flagIndex + 1));
        }
        return words.stream()
                .filter(word -> word.startsWith(flag + "="))
                .map(word -> word.substring(flag.length() + 1))
                .findFirst();
    }

    /** Counts the API servers that are still renewing their identity Lease. */
    static long countApiServers(Cluster cluster) {
        return cluster.listAll(AuditedResource.LEASES)
                .filter(lease -> lease.labels().containsKey("apiserver.kubernetes.io/identity"))
                .filter(lease -> !lease.textAt("/spec/renewTime").isEmpty())
                .filter(lease -> Instant.parse(lease.textAt("/spec/renewTime"))
                        .plusSeconds(lease.at("/spec/leaseDurationSeconds").asLong(0))
                        .isAfter(cluster.now()))
                .count();
    }
}
