package io.davit.registry.admission.podsecurity;

import java.util.Map;
import java.util.Set;

/**
 * The cluster-wide defaults and exemptions of Pod Security admission.
 *
 * @param usual the defaults for modes that a namespace does not label
 * @param users the exempt users
 * @param namespaces the exempt namespaces
 * @param runtimeClasses the exempt RuntimeClasses
 * @see <a
 *     href="https://kubernetes.io/docs/tasks/configure-pod-container/enforce-standards-admission-controller/">Enforce
 *     Pod Security Standards by configuring the built-in admission controller</a>
 */
public record PodSecuritySettings(
        NamespacePolicy usual, Set<String> users, Set<String> namespaces, Set<String> runtimeClasses) {

    public static final PodSecuritySettings NONE =
            new PodSecuritySettings(NamespacePolicy.NONE, Set.of(), Set.of(), Set.of());

    public PodSecuritySettings {
        users = Set.copyOf(users);
        namespaces = Set.copyOf(namespaces);
        runtimeClasses = Set.copyOf(runtimeClasses);
    }

    /** Returns the policy for a namespace's labels, with these defaults. */
    public NamespacePolicy policy(Map<String, String> labels) {
        return NamespacePolicy.of(labels, usual);
    }

    /** Returns the type of exemption that applies, {@code namespace} or {@code user}; empty if there is none. */
    public String exemption(String namespace, String user) {
        return namespaces.contains(namespace) ? "namespace" : users.contains(user) ? "user" : "";
    }

    /** Returns whether the pod's RuntimeClass is exempt. */
    public boolean exempts(EvaluatedPod pod) {
        return runtimeClasses.contains(pod.spec().path("runtimeClassName").asString(""));
    }
}
