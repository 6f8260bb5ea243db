package io.davit.admin.audit;

import java.util.Optional;

/**
 * The version compatibility rules. Each method returns a description of the violation, if any.
 *
 * @see <a href="https://kubernetes.io/releases/version-skew-policy/">Version skew policy</a>
 * @see <a href="https://github.com/containerd/containerd/blob/main/RELEASES.md#kubernetes-support">containerd's
 *     Kubernetes support</a>
 */
final class SkewPolicy {

    private SkewPolicy() {}

    /** Checks a kubelet or kube-proxy against the oldest and the newest API server. */
    static Optional<String> checkNodeComponent(
            ComponentVersion agent, ComponentVersion oldest, ComponentVersion newest) {
        int allowed = allowedMinorVersionSkew(agent);
        if (agent.minor() > oldest.minor()) {
            return Optional.of(agent + " is newer than the API server " + oldest);
        }
        return newest.minor() - agent.minor() > allowed
                ? Optional.of(
                        agent + " is more than " + allowed + " minor versions older than the API server " + newest)
                : Optional.empty();
    }

    static Optional<String> checkProxyAndKubelet(ComponentVersion proxy, ComponentVersion kubelet) {
        return Math.abs(proxy.minor() - kubelet.minor()) > allowedMinorVersionSkew(proxy)
                ? Optional.of(proxy + " is more than " + allowedMinorVersionSkew(proxy)
                        + " minor versions from its node's kubelet " + kubelet)
                : Optional.empty();
    }

    private static int allowedMinorVersionSkew(ComponentVersion agent) {
        return agent.minor() < 25 ? 2 : 3;
    }

    /** Checks an API server, controller manager or scheduler. */
    static Optional<String> checkControlPlane(
            ComponentVersion component, ComponentVersion oldest, ComponentVersion newest, boolean isApiServer) {
        if (!isApiServer && component.minor() > oldest.minor()) {
            return Optional.of(component + " is newer than the API server " + oldest);
        }
        return switch (newest.minor() - component.minor()) {
            case 0 -> Optional.empty();
            case 1 ->
                Optional.of(component + " is a minor version older than the API server " + newest
                        + ", which is only supported during an upgrade");
            default -> Optional.of(component + " is more than 1 minor version older than the API server " + newest);
        };
    }

    /** Checks etcd. Since 1.31, kubeadm requires 3.5.11 for its health checks. */
    static Optional<String> checkEtcd(ComponentVersion etcd, ComponentVersion kubernetes) {
        ComponentVersion min = kubernetes.minor() >= 31
                ? new ComponentVersion(3, 5, 11)
                : kubernetes.minor() >= 22 ? new ComponentVersion(3, 5, 0) : new ComponentVersion(3, 4, 13);
        return checkMinVersion("etcd", etcd, min, kubernetes);
    }

    /** @param runtime as a node reports it: {@code containerd}, {@code cri-o} or {@code docker} */
    static Optional<String> checkRuntime(String runtime, ComponentVersion version, ComponentVersion kubelet) {
        return switch (runtime) {
            case "containerd" -> checkMinVersion(runtime, version, minContainerdVersion(kubelet.minor()), kubelet);
            case "cri-o" -> checkMinVersion(runtime, version, new ComponentVersion(1, kubelet.minor(), 0), kubelet);
            default ->
                kubelet.minor() >= 24
                        ? Optional.of("Kubernetes " + kubelet.minorRelease()
                                + " does not support Docker Engine; use containerd or CRI-O")
                        : checkMinVersion(runtime, version, new ComponentVersion(20, 10, 0), kubelet);
        };
    }

    private static ComponentVersion minContainerdVersion(int minor) {
        return switch (Math.clamp(minor, 21, 36)) {
            case 21 -> new ComponentVersion(1, 4, 0);
            case 22, 23 -> new ComponentVersion(1, 5, 0);
            case 24, 25 -> new ComponentVersion(1, 6, 0);
            case 26, 27, 28, 29 -> new ComponentVersion(1, 6, 15);
            case 30 -> new ComponentVersion(1, 6, 28);
            case 31 -> new ComponentVersion(1, 6, 34);
            case 32, 33 -> new ComponentVersion(1, 6, 36);
            case 34 -> new ComponentVersion(1, 6, 39);
            case 35 -> new ComponentVersion(1, 7, 28);
            default -> new ComponentVersion(2, 2, 0);
        };
    }

    private static Optional<String> checkMinVersion(
            String name, ComponentVersion version, ComponentVersion min, ComponentVersion kubernetes) {
        return version.isBefore(min)
                ? Optional.of(name + " " + version + " is too old: Kubernetes " + kubernetes.minorRelease()
                        + " requires " + min + " or later")
                : Optional.empty();
    }
}
