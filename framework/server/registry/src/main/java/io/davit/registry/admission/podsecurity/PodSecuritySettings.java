package io.davit.registry.admission.podsecurity;

import java.util.Map;
import java.util.Set;

/**
 * What an administrator says for all namespaces.
 *
 * @param usual what holds as far as the labels of a namespace say nothing
 * @param users whose pods are fine in any case
 * @param namespaces the same
 * @param runtimeClasses the same
 * @see <a href="https://kubernetes.io/docs/tasks/configure-pod-container/enforce-standards-admission-controller/">Enforce Pod Security
 *     Standards by configuring the built-in admission controller</a>
 */
public record PodSecuritySettings(Policy usual, Set<String> users, Set<String> namespaces, Set<String> runtimeClasses) {

    public static final PodSecuritySettings NONE = new PodSecuritySettings(Policy.NONE, Set.of(), Set.of(), Set.of());

    public PodSecuritySettings {
        users = Set.copyOf(users);
        namespaces = Set.copyOf(namespaces);
        runtimeClasses = Set.copyOf(runtimeClasses);
    }

    /** What the labels of a namespace ask for, or else these settings. */
    public Policy policy(Map<String, String> labels) {
        return Policy.of(labels, usual);
    }

    /** What makes any pod fine that somebody writes there: {@code namespace} or {@code user}; empty when nothing does. */
    public String exemption(String namespace, String user) {
        return namespaces.contains(namespace) ? "namespace" : users.contains(user) ? "user" : "";
    }

    /** Whether the way in which it runs makes a pod fine. */
    public boolean exempts(Pod pod) {
        return runtimeClasses.contains(pod.spec().path("runtimeClassName").asString(""));
    }
}
