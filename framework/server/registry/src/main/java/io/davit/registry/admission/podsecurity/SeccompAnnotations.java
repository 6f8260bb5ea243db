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
        for (String name : seccompAnnotationKeys(pod)) {
            if (!isAllowedProfile(pod.annotation(name))) {
                bad.add(name + "=" + Quoted.of(pod.annotation(name)));
            }
        }
        return bad.isEmpty()
                ? null
                : new Violation(
                        "seccompProfile",
                        "forbidden " + ViolationText.pluralize("annotation", bad.size()) + " "
                                + String.join(", ", bad));
    }

    /** Returns the annotations for the pod and for its existing containers. */
    private static Set<String> seccompAnnotationKeys(EvaluatedPod pod) {
        Set<String> relevantKeys = new HashSet<>(Set.of(POD_ANNOTATION));
        pod.containers()
                .forEach(container -> relevantKeys.add(CONTAINER_ANNOTATION_PREFIX + EvaluatedPod.nameOf(container)));
        relevantKeys.retainAll(pod.annotationKeysWithPrefix(""));
        return relevantKeys;
    }

    private static boolean isAllowedProfile(String profile) {
        return profile.equals("runtime/default")
                || profile.equals("docker/default")
                || profile.startsWith("localhost/");
    }
}
