package io.davit.app.audit;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What objects show of the control plane: kubeadm and its like run it as pods in {@code kube-system}; providers hide it. */
final class ControlPlane {

    private ControlPlane() {}

    static boolean hosts(Item node) {
        return node.labels().containsKey("node-role.kubernetes.io/control-plane")
                || node.labels().containsKey("node-role.kubernetes.io/master");
    }

    /** The pods of a component, such as {@code kube-apiserver} or {@code etcd}. */
    static List<Item> pods(Cluster cluster, String component) {
        return cluster.all(Resource.PODS)
                .filter(pod -> pod.namespace().equals("kube-system"))
                .filter(pod -> component.equals(pod.labels().get("component"))
                        || component.equals(pod.labels().get("k8s-app")))
                .toList();
    }

    /** The value of a flag of a pod's first container, written as {@code --flag=value} or in two words. */
    static Optional<String> flag(Item pod, String flag) {
        List<String> words = Stream.concat(pod.each("/spec/containers/0/command"), pod.each("/spec/containers/0/args"))
                .map(word -> word.asString(""))
                .toList();
        int alone = words.indexOf(flag);
        if (alone >= 0 && alone + 1 < words.size()) {
            return Optional.of(words.get(alone + 1));
        }
        return words.stream()
                .filter(word -> word.startsWith(flag + "="))
                .map(word -> word.substring(flag.length() + 1))
                .findFirst();
    }

    /** The API servers that keep renewing their identity Lease. */
    static long apiServers(Cluster cluster) {
        return cluster.all(Resource.LEASES)
                .filter(lease -> lease.labels().containsKey("apiserver.kubernetes.io/identity"))
                .filter(lease -> !lease.text("/spec/renewTime").isEmpty())
                .filter(lease -> Instant.parse(lease.text("/spec/renewTime"))
                        .plusSeconds(lease.at("/spec/leaseDurationSeconds").asLong(0))
                        .isAfter(cluster.now()))
                .count();
    }
}
