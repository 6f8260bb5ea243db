package io.davit.registry.admission.podsecurity;

import io.davit.model.error.Quoted;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Checks the seccomp annotations that preceded the {@code seccompProfile} fields. */
final class SeccompAnnotations {

    private static final String POD_ANNOTATION = "seccomp.security.alpha.kubernetes.io/pod";
    private static final String CONTAINER_ANNOTATION_PREFIX = "container.seccomp.security.alpha.kubernetes.io/";

    private SeccompAnnotations() {}

    static @Nullable Violation check(EvaluatedPod pod) {
        SortedSet<String> bad = new TreeSet<>();
        for (String name : annotations(pod)) {
            if (!allows(pod.annotation(name))) {
                bad.add(name + "=" + Quoted.of(pod.annotation(name)));
            }
        }
        return bad.isEmpty()
                ? null
                : new Violation(
                        "seccompProfile",
                        "forbidden " + ViolationText.plural("annotation", bad.size()) + " " + String.join(", ", bad));
    }

    /** Returns the annotations for the pod and for its existing containers. */
    private static Set<String> annotations(EvaluatedPod pod) {
        Set<String> relevantKeys = new HashSet<>(Set.of(POD_ANNOTATION));
        pod.containers()
                .forEach(container -> relevantKeys.add(CONTAINER_ANNOTATION_PREFIX + EvaluatedPod.name(container)));
        relevantKeys.retainAll(pod.annotations(""));
        return relevantKeys;
    }

    private static boolean allows(String profile) {
        return profile.equals("runtime/default")
                || profile.equals("docker/default")
                || profile.startsWith("localhost/");
    }
}
