package io.davit.scheduler.decision;

import io.davit.scheduler.plugin.Filter.Reason;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Says why no node can take a pod, in the words of kube-scheduler. */
final class FailureText {

    private FailureText() {}

    /**
     * The text where nodes were rejected.
     *
     * @param claims what is said of the pod's ResourceClaims
     * @param preemption why it does not help to take pods away
     */
    static String of(Collection<List<Reason>> rejected, String claims, String preemption) {
        return "%s %s, preemption: %s".formatted(counted(rejected), claims, preemption);
    }

    /** The text where it is the pod's own fault. Its end is kube-scheduler's. */
    static String ofPod(String refusal, int nodes) {
        return "0/%d nodes are available: %s. not found".formatted(nodes, refusal);
    }

    /** One list of reasons for each node. Sorted as texts, so that 10 comes before 2. */
    static String counted(Collection<List<Reason>> reasons) {
        Map<String, Integer> counts = new TreeMap<>();
        reasons.forEach(each -> each.forEach(reason -> counts.merge(reason.text(), 1, Integer::sum)));
        return counts.entrySet().stream()
                .map(each -> each.getValue() + " " + each.getKey())
                .sorted()
                .collect(Collectors.joining(", ", "0/" + reasons.size() + " nodes are available: ", "."));
    }
}
